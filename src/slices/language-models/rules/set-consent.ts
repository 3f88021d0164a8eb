import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { changeOwnConsent, choiceRefusals } from "#slices/consent/api.ts";
import { consentField } from "../schema.ts";
import { operation } from "../tables.ts";
import { anyModels, hostedModels } from "./purposes.ts";

/** Sets two purposes of `consent.setChoice`. People who refuse still get quotations from the course. */
export const setConsent = operation({
  name: "language-models.setConsent",
  summary: "Chooses which language models may read your questions.",
  kind: "command",
  input: z.strictObject({ consent: consentField }),
  output: z.object({ consent: consentField }),
  policy: notByToken(signedIn),
  refusals: choiceRefusals,
  async handle(context) {
    const { consent } = context.input;
    const { personId } = personOf(context.actor);
    await changeOwnConsent(context, anyModels, personId, consent !== "none");
    await changeOwnConsent(context, hostedModels, personId, consent === "any");
    return { consent };
  },
});
