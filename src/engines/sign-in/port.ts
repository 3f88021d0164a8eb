/** What every identity provider tells us, whatever its protocol. The libraries are loaded when they're first used. */
import { OutboundFailure } from "../outbound/port.ts";

export interface Claim {
  readonly name: string;
  readonly values: readonly string[];
}

/** Who a provider has vouched for. */
export interface Profile {
  /** The provider's lasting id of the account. */
  readonly subject: string;
  readonly name: string | null;
  readonly email: string | null;
  /** Null if the provider doesn't say. */
  readonly isEmailVerified: boolean | null;
  readonly claims: readonly Claim[];
}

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
const valuesMax = 1_000;
const valueLengthMax = 1_000;
const depthMax = 4;

/** Claims from JSON. Nested ones get names with dots, such as `realm_access.roles`. */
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
    return values.length === 0
      ? []
      : [{ name: [...path, name].join("."), values: values.slice(0, valuesMax) }];
  });
  return claims.slice(0, claimsMax);
}

/** The values of a claim. Case doesn't matter in its name, as in LDAP. */
export function valuesOf(claims: readonly Claim[], name: string): readonly string[] {
  return claims.find((claim) => claim.name.toLowerCase() === name.toLowerCase())?.values ?? [];
}

/** The first value of the first of these claims that has one, or null. */
export function firstValue(claims: readonly Claim[], ...names: readonly string[]): string | null {
  return names.flatMap((name) => valuesOf(claims, name))[0] ?? null;
}
