import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { selectNotifications } from "./select-notifications.ts";
import { operation } from "./tables.ts";

/** We count up to this number. After that, people see "more than". */
const countMax = 100;

/** Counts your unread notifications, up to a hundred. */
export const countNotifications = operation({
  name: "notifications.countNotifications",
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
  async handle({ actor, db, slices }) {
    const reader = { personId: personOf(actor).personId, actor };
    const rows = await (await selectNotifications(db, slices, reader))
      .select("subject_id")
      .where("read_at", "is", null)
      .limit(countMax)
      .execute();
    return { unread: rows.length, subjectIds: [...new Set(rows.map((row) => row.subject_id))].sort() };
  },
});
