import { z } from "zod";
import { expiryOf } from "#engines/sign-in/saml-metadata.ts";
import { Provider } from "../schema.ts";
import { operation } from "../tables.ts";
import { addressesOf, allProviders, managesProviders } from "./providers.ts";

/** Lists all providers with their settings, but never their secrets. */
export const listProviders = operation({
  name: "sso.listProviders",
  summary: "Lists the school's identity providers with their settings. Admins only.",
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ items: z.array(Provider) }).meta({ id: "IdentityProviders" }),
  policy: managesProviders,
  examples: [{ summary: "See the providers", input: {} }],
  prepare: async ({ publicUrl }) => publicUrl(),
  async handle({ db, facts: publicUrl }) {
    const items = (await allProviders(db)).map((provider) => ({
      providerId: provider.id,
      version: provider.version,
      name: provider.name,
      preset: provider.preset,
      isEnabled: provider.isEnabled,
      issuer: provider.issuer,
      testedAt: provider.testedAt,
      connection: provider.connection,
      hasSecret: provider.sealedSecret !== null,
      certificateExpiresAt: expiryOf(provider.idp?.certificates ?? []),
      rules: provider.rules,
      ...addressesOf(publicUrl, provider.id),
    }));
    return { items };
  },
});
