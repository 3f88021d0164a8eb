import { z } from "zod";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { consentField } from "../schema.ts";
import { operation } from "../tables.ts";
import { consentOf, isUndecided } from "./purposes.ts";
import { covers, rulesOf } from "./rules.ts";

/** People need to know where their questions go before they can choose. */
export const getConsent = operation({
  name: "language-models.getConsent",
  summary: "Shows which language models you allow, and where the school would send your questions.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({
    consent: consentField,
    hosts: z.array(z.string()).meta({ description: "The hosted model and web search that the school uses." }),
    keepsText: z.boolean().meta({ description: "Whether admins can read what is sent there." }),
    isUndecided: z.boolean().meta({
      description: "Whether the school's chat model is hosted, and you have yet to allow or refuse that.",
    }),
  }),
  policy: signedIn,
  async handle({ db, actor }) {
    const rules = await rulesOf(db);
    const rows = await db
      .selectFrom("language_model_servers")
      .select(["url", "kind"])
      .where("is_hosted", "=", true)
      .orderBy("kind")
      .execute();
    const used = covers(rules.consent, true) ? rows : [];
    const { personId } = personOf(actor);
    return {
      consent: await consentOf(db, personId),
      hosts: [...new Set(used.map(({ url }) => new URL(url).hostname))],
      keepsText: rules.keepsText,
      isUndecided: used.some(({ kind }) => kind === "chat") && (await isUndecided(db, personId)),
    };
  },
});
