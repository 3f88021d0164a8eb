/**
 * The address for which passkeys are created (WebAuthn's relying party). A passkey belongs to one domain forever, and
 * browsers don't create any for IP addresses. On your own machine, the domain is `localhost`.
 */
import { Refusal } from "#kernel/declare/errors.ts";

export interface RelyingParty {
  readonly rpId: string;
  /** Whether a page with this origin belongs to the school. */
  readonly isOwn: (origin: string) => boolean;
}

/** Null if the school's address is an IP address or has no TLS. Browsers don't create passkeys there. */
export function relyingPartyOf(publicUrl: string): RelyingParty | null {
  if (!URL.canParse(publicUrl)) return null;
  const { hostname, origin, protocol } = new URL(publicUrl);
  const isLoopback = hostname === "localhost" || hostname === "[::1]" || /^127\./.test(hostname);
  if (isLoopback)
    // The port doesn't matter, because nodes on one machine have different ones.
    return {
      rpId: "localhost",
      isOwn: (asked) => URL.canParse(asked) && new URL(asked).hostname === "localhost",
    };
  const isNumeric = /^[\d.]+$/.test(hostname) || hostname.startsWith("[");
  if (isNumeric || protocol !== "https:") return null;
  return { rpId: hostname, isOwn: (asked) => asked === origin };
}

/** The same, but refuses if there is none. */
export function requireRelyingParty(publicUrl: string): RelyingParty {
  const party = relyingPartyOf(publicUrl);
  if (party === null) throw passkeysUnavailable();
  return party;
}

export const passkeyRefusals = {
  passkeys_unavailable: "failed_precondition",
  passkey_invalid: "unauthenticated",
} as const;

function passkeysUnavailable(): Refusal {
  return new Refusal(
    "passkeys_unavailable",
    "Passkeys need an https address with a domain name (or http://localhost). Set LYCEUM_PUBLIC_URL to it.",
  );
}
