import { z } from "zod";
import { notByToken, personOf, signedIn } from "#kernel/declare/policy.ts";
import { consentChanged } from "../events.ts";
import { requireTables } from "../registry/versions.ts";
import { operation } from "../tables.ts";
import { findConsent, withdrawConsent } from "./consent.ts";

/** After a withdrawal, the research exports that may contain you can no longer be downloaded. */
export const setResearchConsent = operation({
  name: "predictions.setResearchConsent",
  summary: "Allows research on your learning data under a pseudonym, or withdraws that.",
  kind: "command",
  input: z.strictObject({ isGiven: z.boolean().meta({ description: "Whether you allow it." }) }),
  output: z.object({ isGiven: z.boolean() }),
  policy: notByToken(signedIn),
  async handle(context) {
    const { tx, now, actor, emit, input } = context;
    await requireTables(tx);
    const { personId } = personOf(actor);
    if (input.isGiven === ((await findConsent(tx, personId)) !== undefined)) return input;
    if (input.isGiven)
      await tx.insertInto("research_consents").values({ person_id: personId, given_at: now }).execute();
    else await withdrawConsent(context, personId);
    emit(consentChanged, { personId, isGiven: input.isGiven });
    return input;
  },
});
