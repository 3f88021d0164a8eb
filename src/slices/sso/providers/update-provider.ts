import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { forgetTests, replayTests } from "../attempts/answers.ts";
import { providerUpdated } from "../events.ts";
import { Connection, providerIdField, providerNameField, Rules } from "../schema.ts";
import { operation } from "../tables.ts";
import { checkConnection, connectionRefusals } from "./connection.ts";
import { presets } from "./presets.ts";
import { managesProviders, requireProvider, type StoredProvider } from "./providers.ts";

/**
 * Changes the given parts. To turn the provider on or to require it, a test must let someone in under these settings. One
 * that is on stays on, so that a secret can be replaced, unless the connection leads to another issuer.
 */
export const updateProvider = operation({
  name: "sso.updateProvider",
  summary: "Changes an identity provider's name, connection or rules, or turns it on or off.",
  kind: "command",
  input: z.strictObject({
    providerId: providerIdField,
    version: z.int().meta({ description: "The version that `listProviders` returned." }),
    name: providerNameField.optional(),
    connection: Connection.optional(),
    secret: z.string().min(1).max(2_000).optional().meta({
      description:
        "The client secret or the bind password, with `connection`. Leave it out to keep the saved one.",
    }),
    rules: Rules.optional(),
    isEnabled: z.boolean().optional(),
  }),
  output: z.object({ version: z.int() }).meta({ id: "UpdatedProvider" }),
  policy: managesProviders,
  refusals: { ...connectionRefusals, stale_version: "conflict", not_tested: "failed_precondition" },
  async prepare(context) {
    const { providerId, connection, secret } = context.input;
    if (connection === undefined && secret === undefined) return null;
    const provider = await context.read((db) => requireProvider(db, providerId));
    return checkConnection(context, provider, { connection: connection ?? provider.connection, secret });
  },
  async handle({ input, facts: connected, tx, now, emit }) {
    const { providerId } = input;
    const provider = await requireProvider(tx, providerId);
    if (provider.version !== input.version)
      throw new Refusal("stale_version", "Someone else changed this provider. Reload to see the changes.", {
        kind: "conflict",
      });
    const rules = input.rules ?? provider.rules;
    requireSafe(provider, rules);
    if (connected !== null) await forgetTests(tx, providerId);
    const hasNewRules = !isDeepStrictEqual(rules, provider.rules);
    let { testedAt } = provider;
    if (connected !== null || hasNewRules)
      testedAt = (await replayTests(tx, { ...provider, rules }, now)) ? (testedAt ?? now) : null;
    const staysOn = provider.isEnabled && (connected === null || connected.issuer === provider.issuer);
    const isEnabled = input.isEnabled ?? staysOn;
    if (isEnabled && testedAt === null) {
      if (!staysOn)
        throw new Refusal(
          "not_tested",
          "Before you turn this provider on, run a test that would let someone in.",
        );
      if (rules.isRequired && hasNewRules)
        throw new Refusal(
          "not_tested",
          "A required provider can lock people out. First run a test with an account that these rules would let in.",
        );
    }
    const version = provider.version + 1;
    await tx
      .updateTable("identity_providers")
      .set({
        ...connected,
        name: input.name ?? provider.name,
        rules,
        is_enabled: isEnabled,
        tested_at: testedAt,
        version,
      })
      .where("id", "=", providerId)
      .execute();
    emit(providerUpdated, { providerId });
    return { version };
  },
});

function requireSafe({ preset, name }: StoredProvider, rules: Rules): void {
  const hasDomains = rules.domains.length > 0;
  if (rules.linksByEmail && !hasDomains)
    throw invalidField("rules.domains", "Enter the domains that you trust this provider for.");
  if (rules.createsAccounts && !hasDomains && presets[preset].isPublic)
    throw invalidField(
      "rules.domains",
      `Enter your domains. Otherwise anyone with a ${name} account could join.`,
    );
  if (rules.isRequired && !rules.linksByEmail)
    throw invalidField(
      "rules.isRequired",
      "To require this provider, also link existing accounts automatically.",
    );
  if (rules.roleRules.length > 0 && rules.roleClaim === "")
    throw invalidField("rules.roleClaim", "Enter the claim that your rules are about.");
}
