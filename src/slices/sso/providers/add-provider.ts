import { z } from "zod";
import { createSamlKey } from "#engines/sign-in/saml-metadata.ts";
import { sealSecret } from "#kernel/access/stored-secrets.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { providerAdded } from "../events.ts";
import { Connection, Preset, providerNameField, providersMax, Rules } from "../schema.ts";
import { operation } from "../tables.ts";
import { presets } from "./presets.ts";
import { allProviders, managesProviders, samlKeyPlace } from "./providers.ts";

/** Adds a provider without a connection, because the provider wants our addresses before it gives us its own. */
export const addProvider = operation({
  name: "sso.addProvider",
  summary: "Adds an identity provider. No one can use it until it's connected, tested and turned on.",
  kind: "command",
  input: z.strictObject({ preset: Preset, name: providerNameField.optional() }),
  output: z.object({ providerId: z.string() }).meta({ id: "AddedProvider" }),
  policy: managesProviders,
  refusals: { too_many_providers: "failed_precondition" },
  examples: [{ summary: "Start to set up Google", input: { preset: "google" } }],
  async prepare({ input, services, now, random }) {
    if (input.preset !== "saml") return { certificate: null, sealed_secret: null };
    const { certificate, privateKey } = await createSamlKey(now);
    return {
      certificate,
      sealed_secret: sealSecret(services.tokens, { ...samlKeyPlace, secret: privateKey }, random),
    };
  },
  async handle({ input, facts, tx, newId, emit }) {
    if ((await allProviders(tx)).length >= providersMax)
      throw new Refusal(
        "too_many_providers",
        `You have ${providersMax} providers. Remove one you no longer use.`,
      );
    const { preset } = input;
    const { name, roleClaim } = presets[preset];
    const userFilter =
      preset === "ldap" ? "(|(uid={username})(sAMAccountName={username})(mail={username}))" : "";
    const providerId = newId();
    await tx
      .insertInto("identity_providers")
      .values({
        id: providerId,
        name: input.name ?? name,
        preset,
        is_enabled: false,
        connection: Connection.parse({ userFilter }),
        rules: Rules.parse({ roleClaim, defaultRole: "student" }),
        version: 1,
        ...facts,
      })
      .execute();
    emit(providerAdded, { providerId });
    return { providerId };
  },
});
