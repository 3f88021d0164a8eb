import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { consentField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireTables } from "./rules.ts";

/** People who refuse still get quotations from the course. */
export const setConsent = operation({
  name: "models.setConsent",
  summary: "Chooses which language models may read your questions.",
  kind: "command",
  input: z.strictObject({ consent: consentField }),
  output: z.object({ consent: consentField }),
  policy: notByToken(signedIn),
  async handle({ tx, actor, input: { consent } }) {
    await requireTables(tx);
    const { personId } = personOf(actor);
    await tx.deleteFrom("model_consents").where("person_id", "=", personId).execute();
    // Only refusals have a row, so they survive when two accounts are merged.
    if (consent !== "any")
      await tx.insertInto("model_consents").values({ person_id: personId, consent }).execute();
    return { consent };
  },
});
