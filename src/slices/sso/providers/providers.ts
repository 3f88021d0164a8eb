/** Reads the rows of providers for the operations of this slice. */

import { hash } from "node:crypto";
import type { Kysely } from "kysely";
import type { Profile } from "#engines/sign-in/port.ts";
import type { IdpMetadata } from "#engines/sign-in/saml-metadata.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { SecretPlace } from "#kernel/access/stored-secrets.ts";
import { denyNotFound, hasRole, notByToken, refusalOfDecision } from "#kernel/declare/policy.ts";
import { accountSource, requiredProvider } from "#slices/identity/api.ts";
import { isInDomains } from "../attempts/decision.ts";
import type { Connection, Preset, Rules } from "../schema.ts";
import type { IdentityProvidersTable, SsoTables } from "../tables.ts";
import { type Protocol, presets } from "./presets.ts";

/** A provider's settings decide who gets in, so a stolen access token must not be enough. */
export const managesProviders = notByToken(hasRole("admin"));

export interface StoredProvider {
  readonly id: string;
  readonly version: number;
  readonly name: string;
  readonly preset: Preset;
  readonly protocol: Protocol;
  readonly isEnabled: boolean;
  readonly issuer: string | null;
  readonly testedAt: number | null;
  readonly connection: Connection;
  readonly sealedSecret: string | null;
  readonly idp: IdpMetadata | null;
  readonly certificate: string | null;
  readonly rules: Rules;
}

/** All providers, oldest first. There are only a few. */
export async function allProviders(database: Database): Promise<StoredProvider[]> {
  const rows = await tablesOf<SsoTables>(database)
    .selectFrom("identity_providers")
    .selectAll()
    .orderBy("id")
    .execute();
  return rows.map(providerOfRow);
}

/** Null if there is none with this id. */
export async function findProvider(db: Kysely<SsoTables>, id: string): Promise<StoredProvider | null> {
  const row = await db.selectFrom("identity_providers").selectAll().where("id", "=", id).executeTakeFirst();
  return row === undefined ? null : providerOfRow(row);
}

/** Refuses with `not_found`. */
export async function requireProvider(db: Kysely<SsoTables>, id: string): Promise<StoredProvider> {
  const provider = await findProvider(db, id);
  if (provider === null) throw refusalOfDecision(denyNotFound("identity provider"));
  return provider;
}

/**
 * Adds a hash of who vouched for the profile: the address that the signing keys came from, or else the pasted certificate that
 * signed it.
 */
export function withSigner(
  { connection: { url, clientId, caCertificate } }: StoredProvider,
  profile: Profile,
) {
  return {
    ...profile,
    signer: hash("sha256", JSON.stringify([url || [profile.key], clientId, caCertificate])),
  };
}

/** The addresses that the provider needs to know. */
export function addressesOf(publicUrl: string, providerId: string) {
  const base = `${publicUrl}/sso/${providerId}`;
  return { callbackUrl: `${base}/callback`, metadataUrl: `${base}/metadata` };
}

/** A secret that we send to a provider is bound to that provider's address, and can't be decrypted for any other. */
export function secretPlace(url: string): SecretPlace {
  return { purpose: "identity-provider", address: url };
}

/** Our SAML key is never sent, so it needs no address. */
export const samlKeyPlace: SecretPlace = { purpose: "saml-key", address: "" };

/** Only while the provider is turned on, so that turning it off lets passwords work again. */
export const requiredByDomain = requiredProvider(async (database, email) => {
  const providers = await allProviders(database);
  const required = providers.find(
    ({ isEnabled, rules }) => isEnabled && rules.isRequired && isInDomains(rules, email),
  );
  return required?.name ?? null;
});

/** With single sign-on, the provider decides who gets an account. A disabled one counts, because it may only be paused. */
export const providersGiveAccounts = accountSource(
  async (database) => (await allProviders(database)).length > 0,
);

function providerOfRow(row: IdentityProvidersTable): StoredProvider {
  return {
    id: row.id,
    version: row.version,
    name: row.name,
    preset: row.preset,
    protocol: presets[row.preset].protocol,
    isEnabled: row.is_enabled,
    issuer: row.issuer,
    testedAt: row.tested_at,
    connection: row.connection,
    sealedSecret: row.sealed_secret,
    idp: row.idp_metadata,
    certificate: row.certificate,
    rules: row.rules,
  };
}
