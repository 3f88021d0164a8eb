/** What every identity provider tells us, whatever its protocol. The libraries are loaded when they're first used. */
import { z } from "zod";
import { OutboundFailure } from "../outbound/port.ts";

export const Claim = z.object({ name: z.string(), values: z.array(z.string()).readonly() });
export type Claim = z.output<typeof Claim>;

/** Who a provider has vouched for. */
export const Profile = z.object({
  /** The provider's lasting id of the account. */
  subject: z.string(),
  name: z.string().nullable(),
  email: z.string().nullable(),
  /** All addresses, if there are several. The school's rules choose `email` among them. */
  emails: z.array(z.string()).readonly().exactOptional(),
  /** Null if the provider doesn't say. */
  isEmailVerified: z.boolean().nullable(),
  claims: z.array(Claim).readonly(),
  /** For SAML: the certificate that signed. */
  key: z.string().exactOptional(),
});
export type Profile = z.output<typeof Profile>;

/** The message is for admins. Others must not see it, because the details would help to forge a response. */
export class ProviderFailure extends Error {
  override readonly name = "ProviderFailure";
  /** `denied`: the person or the provider said no. `invalid`: its answer or our settings are wrong. */
  readonly kind: "unreachable" | "denied" | "invalid";

  constructor(kind: ProviderFailure["kind"], message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

/** Any error of a protocol's library as a failure, with the messages of its causes. */
export function asProviderFailure(error: unknown): ProviderFailure {
  if (error instanceof ProviderFailure) return error;
  const messages = new Set<string>();
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    if (cause instanceof OutboundFailure) return new ProviderFailure("unreachable", cause.message);
    messages.add(cause.message);
  }
  return new ProviderFailure("invalid", [...messages].join(": "), { cause: error });
}

const claimsMax = 100;
/** The most values that a claim may have. It's as many as Active Directory sends in one answer. */
const valuesMax = 1_500;
const emailsMax = 20;
const valueLengthMax = 1_000;
const depthMax = 4;

/**
 * Claims from JSON. Nested ones get names with dots, such as `realm_access.roles`. An empty list is kept, because it says
 * "none". A list that is too long is left out, because a part of it would pass for the whole.
 */
export function claimsOf(fields: object, path: readonly string[] = []): Claim[] {
  const claims = Object.entries(fields).flatMap(([name, value]: [string, unknown]): Claim[] => {
    if (typeof value === "object" && value !== null && !Array.isArray(value) && !ArrayBuffer.isView(value))
      return path.length < depthMax ? claimsOf(value, [...path, name]) : [];
    const values = [value]
      .flat()
      .filter((each) => ["string", "number", "boolean"].includes(typeof each))
      .map(String)
      // Never shortened, because a shortened value could be someone else's.
      .filter((each) => each !== "" && each.length <= valueLengthMax && !each.includes("\0"));
    const isEmptyList = Array.isArray(value) && value.every((each) => each === "");
    const isKnown = isEmptyList || (values.length > 0 && values.length <= valuesMax);
    return isKnown ? [{ name: [...path, name].join("."), values }] : [];
  });
  return claims.slice(0, claimsMax);
}

/** Undefined if it didn't arrive. Case doesn't matter in its name, as in LDAP. */
export function findClaim(claims: readonly Claim[], name: string): Claim | undefined {
  return claims.find((claim) => claim.name.toLowerCase() === name.toLowerCase());
}

/** The values of these claims, in this order. */
export function valuesOf(claims: readonly Claim[], ...names: readonly string[]): readonly string[] {
  return names.flatMap((name) => findClaim(claims, name)?.values ?? []);
}

/** The first value of the first of these claims that has one, or null. */
export function firstValue(claims: readonly Claim[], ...names: readonly string[]): string | null {
  return valuesOf(claims, ...names).find((value) => value.trim() !== "") ?? null;
}

/** The part of a profile for someone with these addresses. */
export function emailFields(all: readonly string[]): Pick<Profile, "email" | "emails"> {
  return { email: all[0] ?? null, ...(all.length > 1 && { emails: all.slice(0, emailsMax) }) };
}

/** The claims in which a protocol has a person's name. Those in `other` often hold a user name instead. */
export type NameClaims = Readonly<Record<"full" | "given" | "family" | "other", readonly string[]>>;

/** The best name that arrived, or null. */
export function nameIn(claims: readonly Claim[], names: NameClaims): string | null {
  const [given, family] = [firstValue(claims, ...names.given), firstValue(claims, ...names.family)];
  const joined = given && `${given} ${family ?? ""}`.trim();
  return firstValue(claims, ...names.full) ?? joined ?? firstValue(claims, ...names.other) ?? family;
}
