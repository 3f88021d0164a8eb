import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { attendsClass } from "../policy.ts";
import { AttendanceStatus, classIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { isCheckInOpen } from "./codes.ts";
import { loadRecords } from "./records.ts";

/** Students see their own record, so that they can point out a mistake. */
export const getMyAttendance = operation({
  name: "live-classes.getMyAttendance",
  summary: "Returns your attendance at a class.",
  kind: "read",
  priority: "high",
  input: z.strictObject({ classId: classIdField }),
  output: z.object({
    status: AttendanceStatus.nullable().meta({ description: "Null if nothing is recorded." }),
    canCheckIn: z.boolean(),
  }),
  policy: attendsClass,
  async handle({ found: { row }, actor, db }) {
    const [record] = await loadRecords(db, [row.id], [personOf(actor).personId]);
    return { status: record?.status ?? null, canCheckIn: isCheckInOpen(row) && record?.marked_by == null };
  },
});
