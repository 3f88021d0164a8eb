/** What applies to adults who haven't chosen. Under the GDPR, silence isn't consent, so such schools ask first. */
import { z } from "zod";
import { gather } from "#kernel/contributions/point.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { managesPrivacy, seesPrivacy } from "../policy.ts";
import { PurposeName } from "../schema.ts";
import { operation } from "../tables.ts";
import { purposeNamed, purposesOf } from "./change.ts";
import { isGivenByDefault, loadConsent } from "./decide.ts";

const PurposeDefault = z
  .object({
    purpose: PurposeName,
    isGivenByDefault: z.boolean(),
    isFixed: z.boolean().meta({ description: "Whether people always have to be asked first." }),
    givenCount: z.int().meta({ description: "How many people have chosen to allow it." }),
    refusedCount: z.int().meta({ description: "How many have chosen not to." }),
  })
  .meta({ id: "ConsentDefault" });

export const listConsentDefaults = operation({
  name: "consent.listConsentDefaults",
  summary: "Lists the uses of personal data, what applies until people choose, and how many have chosen.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ purposes: z.array(PurposeDefault) }),
  policy: seesPrivacy,
  handle: async ({ db, slices }) => ({
    purposes: await gather(purposesOf(slices), async (purpose) => {
      const { of, chosenIds } = await loadConsent(db, purpose);
      const chosen = chosenIds.map(of).filter(({ basis }) => basis === "choice");
      const givenCount = chosen.filter(({ isGiven }) => isGiven).length;
      return [
        {
          purpose: purpose.name,
          isGivenByDefault: await isGivenByDefault(db, purpose),
          isFixed: purpose.mode === "opt_in",
          givenCount,
          refusedCount: chosen.length - givenCount,
        },
      ];
    }),
  }),
});

export const setConsentDefault = operation({
  name: "consent.setConsentDefault",
  summary: "Sets whether a use of personal data is allowed for adults who haven't chosen.",
  kind: "command",
  input: z.strictObject({
    purpose: PurposeName,
    isGivenByDefault: z.boolean().meta({ description: "False asks people first." }),
  }),
  output: z.object({ isGivenByDefault: z.boolean() }),
  policy: managesPrivacy,
  async handle({ input: { purpose, isGivenByDefault }, tx, slices }) {
    if (isGivenByDefault && purposeNamed(slices, purpose).mode === "opt_in")
      throw invalidField("purpose", "People always have to be asked first for this.");
    await tx
      .insertInto("consent_defaults")
      .values({ purpose, is_given: isGivenByDefault })
      .onConflict((conflict) => conflict.column("purpose").doUpdateSet({ is_given: isGivenByDefault }))
      .execute();
    return { isGivenByDefault };
  },
});
