import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { operation } from "./tables.ts";

/** We count up to this number. After that, people see "more than". */
export const countMax = 100;

/** Counts your unread notifications, up to a hundred. */
export const countNotices = operation({
  name: "notices.countNotices",
  summary: "Counts your unread notifications.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    unread: z
      .int()
      .meta({ description: `The number of unread notifications. ${countMax} means ${countMax} or more.` }),
    subjectIds: z.array(z.string()).meta({
      description: `The ids of what they're about. With ${countMax} or more notifications, some can be missing.`,
    }),
  }),
  policy: signedIn,
  async handle({ actor, db }) {
    const rows = await db
      .selectFrom("notices")
      .select("subject_id")
      .where("person_id", "=", personOf(actor).personId)
      .where("read_at", "is", null)
      .limit(countMax)
      .execute();
    return { unread: rows.length, subjectIds: [...new Set(rows.map((row) => row.subject_id))].sort() };
  },
});
