import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { requireSkillTables } from "../map/skills.ts";
import { operation } from "../tables.ts";

/** `opt-outs.ts` says what it means. */
export const setPersonalization = operation({
  name: "skills.setPersonalization",
  summary: "Turns personalization on or off for you, in all courses.",
  kind: "command",
  input: z.strictObject({ isOn: z.boolean() }),
  output: z.object({ isOn: z.boolean() }),
  policy: notByToken(signedIn),
  async handle({ input: { isOn }, actor, tx, now }) {
    await requireSkillTables(tx);
    const { personId } = personOf(actor);
    await tx.deleteFrom("personalization_opt_outs").where("person_id", "=", personId).execute();
    // Only turning it off has a row, so that choice survives when two accounts are merged.
    if (!isOn)
      await tx
        .insertInto("personalization_opt_outs")
        .values({ person_id: personId, since_at: now })
        .execute();
    return { isOn };
  },
});
