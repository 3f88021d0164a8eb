/** LDAP and Active Directory: a service account finds the person's entry, and a bind as that entry checks the password. */
import { isIP } from "node:net";
import type { Client, Entry } from "ldapts";
import { currentCaller } from "../caller.ts";
import { createLimiter } from "../limiter.ts";
import type { Outbound } from "../outbound/port.ts";
import {
  claimsOf,
  emailFields,
  firstValue,
  type NameClaims,
  nameIn,
  type Profile,
  ProviderFailure,
  valuesOf,
} from "./port.ts";

export interface Directory {
  readonly outbound: Outbound;
  /** `ldaps://host` for TLS, or `ldap://host` for StartTLS. */
  readonly url: string;
  /** PEM. Empty for the authorities that the system trusts. */
  readonly caCertificate: string;
  /** Empty for an anonymous search. */
  readonly bindDn: string;
  readonly bindPassword: string;
  readonly baseDn: string;
  /** With `{username}` for what people type. */
  readonly userFilter: string;
  /** What to read besides the name, the email address and the groups. */
  readonly attributes: readonly string[];
}

const timeoutMs = 10_000;
/** The attributes with an entry's permanent id: the standard one, Active Directory's, and that of 389 Directory Server and FreeIPA. */
const idAttributes = ["entryUUID", "objectGUID", "nsUniqueId"];
const nameAttributes: NameClaims = {
  full: ["displayName"],
  given: ["givenName"],
  family: ["sn"],
  other: ["cn"],
};
const standardAttributes = [
  ...idAttributes,
  ...Object.values(nameAttributes).flat(),
  "uid",
  "mail",
  "memberOf",
];

/**
 * Limits connections to the directory, because anyone can try user names, and guesses are only counted once an entry is found.
 * One caller's share is large, because a whole school can be one caller.
 */
const connections = createLimiter({
  atOnceMax: 32,
  ownMax: 16,
  waitingMax: 1_024,
  busy: "Too many people are signing in right now. Reload this page in a moment.",
});

/** Checks the filter, the connection, the service account and the base DN. */
export async function checkDirectory(directory: Directory): Promise<void> {
  const { FilterParser } = await import("ldapts");
  FilterParser.parseString(await filterFor(directory, "someone"));
  await connected(directory, (client) =>
    client.search(directory.baseDn, { scope: "base", attributes: ["1.1"] }),
  );
}

/**
 * The profile of the person with this user name and password, or null. `beforeBind` can stop guesses. It gets the
 * entry's id if there is one, because a directory finds the same entry under many spellings. Throws `Unavailable` if
 * too many are waiting.
 */
export async function bindAs(
  directory: Directory,
  { username, password }: { readonly username: string; readonly password: string },
  beforeBind: (subject: string | null) => Promise<void>,
): Promise<Profile | null> {
  // A bind without a password succeeds on many servers, as an anonymous one (RFC 4513 §5.1.2).
  if (password === "" || password.includes("\0")) return null;
  const { InvalidCredentialsError } = await import("ldapts");
  const filter = await filterFor(directory, username);
  const check = async (client: Client) => {
    const { searchEntries } = await client.search(directory.baseDn, {
      filter,
      sizeLimit: 2,
      attributes: [...new Set([...standardAttributes, ...directory.attributes])],
      explicitBufferAttributes: ["objectGUID"],
    });
    const entry = searchEntries.length === 1 ? searchEntries[0] : undefined;
    const profile = entry === undefined ? null : profileOfEntry(entry);
    await beforeBind(profile?.subject ?? null);
    if (entry === undefined) return null;
    try {
      await client.bind(entry.dn, password);
      return profile;
    } catch (error) {
      if (error instanceof InvalidCredentialsError) return null;
      throw error;
    }
  };
  return connections.take(currentCaller(), () => connected(directory, check));
}

/** Escapes the name (RFC 4515 §3), so that it can't change the filter. */
async function filterFor({ userFilter }: Directory, username: string): Promise<string> {
  const { Filter } = await import("ldapts");
  return userFilter.replaceAll("{username}", () => Filter.escape(username));
}

/** Runs `work` as the service account. Passwords only travel without TLS to this machine itself. */
async function connected<Result>(
  directory: Directory,
  work: (client: Client) => Promise<Result>,
): Promise<Result> {
  const { Client, InvalidCredentialsError, NoSuchObjectError, ResultCodeError } = await import("ldapts");
  const { protocol, hostname, port } = new URL(directory.url);
  const { address } = await directory.outbound.resolve(hostname);
  const name = hostname.replace(/^\[|\]$/g, "");
  // We connect to the address that was checked, and the certificate must still be for the name.
  const tlsOptions = {
    ...(isIP(name) === 0 ? { servername: name } : { host: name }),
    ...(directory.caCertificate !== "" && { ca: directory.caCertificate }),
  };
  const client = new Client({
    url: `${protocol}//${isIP(address) === 6 ? `[${address}]` : address}${port === "" ? "" : `:${port}`}`,
    timeout: timeoutMs,
    connectTimeout: timeoutMs,
    ...(protocol === "ldaps:" && { tlsOptions }),
  });
  const isLoopback = address === "::1" || address.startsWith("127.");
  try {
    if (protocol === "ldap:" && (!isLoopback || directory.caCertificate !== ""))
      await client.startTLS(tlsOptions);
    if (directory.bindDn !== "") await client.bind(directory.bindDn, directory.bindPassword);
    return await work(client);
  } catch (error) {
    if (error instanceof InvalidCredentialsError)
      throw new ProviderFailure("invalid", "The directory refused the bind DN or its password.");
    if (error instanceof NoSuchObjectError)
      throw new ProviderFailure("invalid", `The directory has no entry ${directory.baseDn}.`);
    if (error instanceof ResultCodeError)
      throw new ProviderFailure("invalid", `The directory answered: ${error.message}`);
    throw error;
  } finally {
    await client.unbind().catch(() => undefined);
  }
}

/** Who an entry describes. Throws if it has no lasting id. */
export function profileOfEntry({ objectGUID, ...entry }: Entry): Profile {
  // LDAP has no empty attributes. The library makes them up for those that the directory has held back.
  const claims = claimsOf({
    ...entry,
    objectGUID: Buffer.isBuffer(objectGUID) ? objectGUID.toString("hex") : [],
  }).filter(({ values }) => values.length > 0);
  // Not the DN or the user name, which the next person with that name would inherit.
  const subject = firstValue(claims, ...idAttributes);
  if (subject === null)
    throw new ProviderFailure(
      "invalid",
      "The service account can't read the entry's entryUUID or objectGUID.",
    );
  // `cn` may be a user name. If it isn't, it has the parts of the name in the person's own order.
  const given = firstValue(claims, "givenName");
  const common = valuesOf(claims, "cn").find((cn) => given !== null && cn !== given && cn.includes(given));
  const name = firstValue(claims, "displayName") ?? common ?? nameIn(claims, nameAttributes);
  return { subject, name, ...emailFields(valuesOf(claims, "mail")), isEmailVerified: true, claims };
}
