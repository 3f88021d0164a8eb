import { z } from "zod";
import { csvText } from "#kernel/csv/csv-text.ts";
import { TextFile } from "#kernel/files/text-file.ts";
import { studentsByName } from "#slices/courses/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { hostsClass } from "../policy.ts";
import { loadRoll } from "../roll-call/records.ts";
import { classIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { withAttendance } from "./list-attendance.ts";

/** One line for each student that the class is for, including absent ones. */
export const exportAttendance = operation({
  name: "live-classes.exportAttendance",
  summary: "Exports the attendance of a live class as CSV.",
  kind: "read",
  cost: "heavy",
  returns: "text",
  input: z.strictObject({ classId: classIdField }),
  output: TextFile,
  policy: hostsClass,
  async handle({ found: { row, courseId, access }, db }) {
    const { statuses } = await loadRoll(db, row, access);
    const ids = new Set(statuses.keys());
    const { items } = await studentsByName(db, courseId, { among: ids, limit: ids.size });
    const people = await peopleByIds(db, ids);
    const lines = (await withAttendance(db, row.id, items)).map(({ personId, joinedAt, minutes }) => [
      people.get(personId)?.studentNumber ?? "",
      people.get(personId)?.sortName ?? "",
      people.get(personId)?.email ?? "",
      statuses.get(personId) ?? null,
      joinedAt === null ? null : new Date(joinedAt).toISOString(),
      minutes,
    ]);
    return {
      fileName: `attendance ${new Date(row.starts_at).toISOString().slice(0, 10)}.csv`,
      mediaType: "text/csv; charset=utf-8",
      text: csvText([["student id", "name", "email", "attendance", "joined at", "minutes"], ...lines], {
        bom: true,
      }),
    };
  },
});
