import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { hasConsent } from "#slices/consent/api.ts";
import { operation } from "../tables.ts";
import { research } from "./consent.ts";

/** No one has consented until they say so. */
export const getResearchConsent = operation({
  name: "predictions.getResearchConsent",
  summary: "Says whether you allow research on your learning data.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ isGiven: z.boolean() }),
  policy: signedIn,
  async handle({ db, actor }) {
    return { isGiven: await hasConsent(db, research, personOf(actor).personId) };
  },
});
