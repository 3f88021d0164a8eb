/** Checks a connection against the real provider before it's saved, so that a typo can't lock anyone out. */
import { checkDirectory } from "#engines/sign-in/ldap.ts";
import { discover } from "#engines/sign-in/oidc.ts";
import { asProviderFailure, ProviderFailure } from "#engines/sign-in/port.ts";
import { type IdpMetadata, readIdpMetadata } from "#engines/sign-in/saml-metadata.ts";
import { openSecret, sealSecret } from "#kernel/access/stored-secrets.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Services } from "#kernel/declare/services.ts";
import { type Connection, responseLengthMax } from "../schema.ts";
import type { IdentityProvidersTable } from "../tables.ts";
import { presets } from "./presets.ts";
import { type StoredProvider, secretPlace } from "./providers.ts";

export const connectionRefusals = { connection_failed: "failed_precondition" } as const;

type Columns = Pick<IdentityProvidersTable, "issuer" | "connection" | "sealed_secret" | "idp_metadata">;

/** The columns to save. Without a new `secret`, the stored one is kept if the address is the same. */
export async function checkConnection(
  { services, random }: { readonly services: Services; readonly random: (count: number) => Uint8Array },
  provider: StoredProvider,
  entered: { readonly connection: Connection; readonly secret: string | undefined },
): Promise<Columns> {
  const url = presets[provider.preset].urlOf?.(entered.connection.url) ?? entered.connection.url;
  const connection = { ...entered.connection, url };
  const place = secretPlace(url);
  const secret = entered.secret ?? openSecret(services.tokens, place, provider.sealedSecret) ?? "";
  requireComplete(provider, connection, secret);
  try {
    const idp = provider.protocol === "saml" ? await loadMetadata(services, connection) : null;
    const sealed = secret === "" ? null : sealSecret(services.tokens, { ...place, secret }, random);
    return {
      issuer: idp?.entityId ?? (await issuerOf(services, provider, connection, secret)),
      connection,
      sealed_secret: idp === null ? sealed : provider.sealedSecret,
      idp_metadata: idp,
    };
  } catch (error) {
    throw new Refusal("connection_failed", `Couldn't connect. ${asProviderFailure(error).message}`);
  }
}

function requireComplete({ protocol }: StoredProvider, connection: Connection, secret: string): void {
  const { url, clientId, metadataXml, bindDn, baseDn, userFilter } = connection;
  if (protocol === "saml") {
    if ((url === "") === (metadataXml === ""))
      throw invalidField(
        "connection.url",
        "Enter either the address of the metadata or the metadata itself.",
      );
    return;
  }
  if (protocol === "ldap") {
    if (!/^ldaps?:\/\/[^/@]+\/?$/.test(url))
      throw invalidField("connection.url", "Enter an address such as ldaps://directory.school.example.");
    if (baseDn === "") throw invalidField("connection.baseDn", "Enter where people are in the directory.");
    if (!userFilter.includes("{username}"))
      throw invalidField("connection.userFilter", "The filter must contain {username}.");
    if (bindDn !== "" && secret === "") throw invalidField("secret", "Enter the service account's password.");
    return;
  }
  if (!URL.canParse(url)) throw invalidField("connection.url", "Enter an address that starts with https://.");
  if (clientId === "") throw invalidField("connection.clientId", "Enter the client ID.");
  if (secret === "") throw invalidField("secret", "Enter the client secret.");
}

async function issuerOf(
  { outbound }: Services,
  { protocol }: StoredProvider,
  connection: Connection,
  secret: string,
): Promise<string> {
  if (protocol === "oidc") return (await discover(outbound, connection.url)).issuer;
  if (protocol === "github") {
    await outbound.check(connection.url);
    return connection.url;
  }
  await checkDirectory({ ...connection, outbound, bindPassword: secret, attributes: [] });
  // The directory's domain, and not its server or the whole base DN, so that links survive a change of those.
  const baseDn = connection.baseDn.toLowerCase();
  return baseDn.match(/\bdc=[^,\s]+/g)?.join(",") ?? baseDn;
}

async function loadMetadata({ outbound }: Services, { url, metadataXml }: Connection): Promise<IdpMetadata> {
  if (url === "") return readIdpMetadata(metadataXml);
  const response = await outbound.request(url, { bytesMax: 2 * responseLengthMax });
  if (!response.ok) throw new ProviderFailure("unreachable", `The address answered ${response.status}.`);
  return readIdpMetadata(await response.text());
}
