import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { ownsCalendar } from "./policy.ts";
import { operation } from "./tables.ts";

/** Returns when your calendar got its address. Only `openFeed` returns the address itself. */
export const getFeed = operation({
  name: "calendar.getFeed",
  summary: "Returns whether your calendar has a private address, and since when.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    createdAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is none." }),
  }),
  policy: ownsCalendar,
  underView: "closed",
  async handle({ actor, db }) {
    const row = await db
      .selectFrom("calendar_feeds")
      .select("created_at")
      .where("person_id", "=", personOf(actor).personId)
      .executeTakeFirst();
    return { createdAt: row?.created_at ?? null };
  },
});
