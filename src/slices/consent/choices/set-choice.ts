import { z } from "zod";
import { changedBy } from "#kernel/declare/actor.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { notByToken } from "#kernel/declare/policy.ts";
import { choiceMadeMail, mailPeople } from "../mails.ts";
import { actsForPerson } from "../policy.ts";
import { PurposeName, personOrSelfField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changeConsent, choiceRefusals, purposeNamed } from "./change.ts";
import { hasConsent } from "./decide.ts";

/** A minor can withdraw consent, but not give it. An admin only records what someone has signed (34 CFR 99.30). */
export const setChoice = operation({
  name: "consent.setChoice",
  summary: "Gives or withdraws consent to one use of your data, or of the data of a minor in your care.",
  kind: "command",
  input: z.strictObject({
    personId: personOrSelfField,
    purpose: PurposeName,
    isGiven: z.boolean().meta({ description: "Whether the data may be used for it." }),
    note: lineField(200, "Which signed form this is from. Admins must say so.").optional(),
  }),
  output: z.object({ isGiven: z.boolean() }),
  policy: notByToken(actsForPerson),
  refusals: choiceRefusals,
  examples: [{ summary: "Stay out of the directory", input: { purpose: "directory", isGiven: false } }],
  async handle(context) {
    const { input, found, actor, tx, slices } = context;
    const { personId, capacity } = found;
    const { isGiven, note } = input;
    if (capacity === "admin" && note === undefined)
      throw invalidField("note", "Say which signed form or written request this is from.");
    const purpose = purposeNamed(slices, input.purpose);
    const wasGiven = await hasConsent(tx, purpose, personId);
    await changeConsent(context, purpose, {
      personId,
      isGiven,
      source: capacity,
      by: changedBy(actor),
      note,
    });
    if (capacity !== "self" && wasGiven !== isGiven) await mailPeople(context, [personId], choiceMadeMail);
    return { isGiven };
  },
});
