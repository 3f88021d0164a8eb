/** The unsubscribe link in each email. It can only stop emails of the same kind. */
import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import type { TokenSealer } from "#kernel/declare/services.ts";

const purpose = "notifications.unsubscribe";
/** The link is valid for a year, because people also unsubscribe from old emails. */
const validMs = 365 * dayMs;

const Claims = z.strictObject({ personId: z.string(), kinds: z.array(z.string()) });
export type UnsubscribeClaims = z.output<typeof Claims>;

export function sealUnsubscribe(
  tokens: TokenSealer,
  claims: UnsubscribeClaims,
  now: number,
): Promise<string> {
  return tokens.seal(purpose, claims, now + validMs);
}

/** What the token says. Null if it is forged, too old or for another purpose. */
export async function openUnsubscribe(
  tokens: TokenSealer,
  token: string,
  now: number,
): Promise<UnsubscribeClaims | null> {
  const claims = Claims.safeParse(await tokens.open(purpose, token, now));
  return claims.success ? claims.data : null;
}
