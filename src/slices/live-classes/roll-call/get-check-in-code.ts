import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { hostsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { codeAt, codeMs } from "./codes.ts";
import { loadRoll } from "./records.ts";

/** A page that watches this gets each new code. */
export const getCheckInCode = operation({
  name: "live-classes.getCheckInCode",
  summary: "Returns the code to show in the room right now.",
  kind: "read",
  priority: "high",
  input: z.strictObject({ classId: classIdField }),
  output: z.object({
    code: z
      .string()
      .nullable()
      .meta({ description: "It changes every 10 seconds. Null unless students can check in." }),
    attendedCount: z.int(),
  }),
  policy: hostsClass,
  recheckMs: ({ code }, now) => (code === null ? null : codeMs - (now % codeMs)),
  handle: async ({ found: { row, access }, db, now }) => ({
    code: codeAt(row, exactTime(now)),
    attendedCount: (await loadRoll(db, row, access)).attendedCount,
  }),
});
