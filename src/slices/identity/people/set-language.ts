import { z } from "zod";
import { languageField } from "#kernel/declare/language-field.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { signedInPerson } from "../policy.ts";
import { operation } from "../tables.ts";

const Choice = z.strictObject({
  language: languageField.nullable().meta({ description: "Null for the school's." }),
});

/** Sets the language of the app, and of your emails and push notifications, on all your devices. */
export const setLanguage = operation({
  name: "identity.setLanguage",
  summary: "Sets your language.",
  kind: "command",
  input: Choice,
  output: z.object(Choice.shape),
  policy: signedInPerson,
  async handle({ input: { language }, actor, tx }) {
    await tx.updateTable("people").set({ language }).where("id", "=", personOf(actor).personId).execute();
    return { language };
  },
});
