import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { operation } from "./tables.ts";
import { isNewVisit, newsSince } from "./visits.ts";

/**
 * Records a visit to the home page, so that reading it doesn't write. During a visit nothing changes: what is new stays
 * new until you come back later.
 */
export const recordVisit = operation({
  name: "progress.recordVisit",
  summary: "Records a visit to your home page, so that only later changes count as new next time.",
  kind: "command",
  input: z.strictObject({}),
  output: z
    .object({
      newsSince: z
        .int()
        .meta({ description: "Everything after this time is new to you, in milliseconds UTC." }),
    })
    .meta({ id: "TodayVisit" }),
  policy: signedIn,
  async handle({ actor, tx, now }) {
    const { personId } = personOf(actor);
    const last = await tx
      .selectFrom("today_visits")
      .select(["since_at", "seen_at"])
      .where("person_id", "=", personId)
      .executeTakeFirst();
    if (!isNewVisit(last, now)) return { newsSince: newsSince(last, now) };
    const visit = { since_at: last?.seen_at ?? null, seen_at: now };
    await tx
      .insertInto("today_visits")
      .values({ person_id: personId, ...visit })
      .onConflict((conflict) => conflict.column("person_id").doUpdateSet(visit))
      .execute();
    return { newsSince: newsSince(visit, now) };
  },
});
