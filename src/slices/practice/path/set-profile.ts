import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { Profile } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * Replaces the goal, the interests and the time per week together. With none of them, it skips the onboarding, or deletes the
 * earlier answers.
 */
export const setProfile = operation({
  name: "practice.setProfile",
  summary: "Sets your goal, interests and time per week.",
  kind: "command",
  input: z.strictObject(Profile.shape),
  output: z.object({}),
  policy: signedIn,
  async handle({ input, actor, tx }) {
    const columns = {
      goal: input.goal,
      interests: [...new Set(input.interests)],
      minutes_per_week: input.minutesPerWeek,
    };
    await tx
      .insertInto("learner_profiles")
      .values({ person_id: personOf(actor).personId, ...columns })
      .onConflict((conflict) => conflict.column("person_id").doUpdateSet(columns))
      .execute();
    return {};
  },
});
