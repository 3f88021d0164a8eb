import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { changeOwnConsent, choiceRefusals } from "#slices/consent/api.ts";
import { operation } from "../tables.ts";
import { research } from "./consent.ts";

/** The same as `consent.setChoice` for this purpose. A withdrawal stops the exports that may contain you. */
export const setResearchConsent = operation({
  name: "predictions.setResearchConsent",
  summary: "Allows research on your learning data under a pseudonym, or withdraws that.",
  kind: "command",
  input: z.strictObject({ isGiven: z.boolean().meta({ description: "Whether you allow it." }) }),
  output: z.object({ isGiven: z.boolean() }),
  policy: notByToken(signedIn),
  refusals: choiceRefusals,
  async handle(context) {
    const { actor, input } = context;
    await changeOwnConsent(context, research, personOf(actor).personId, input.isGiven);
    return input;
  },
});
