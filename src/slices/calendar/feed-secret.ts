/**
 * The secret in the address of a person's calendar. It is derived from the feed's id and the master key, so we can show
 * it again. The store, its backups and its log only contain a hash.
 */
import { createHash } from "node:crypto";
import type { Services } from "#kernel/declare/services.ts";

const feedIdBytes = 18;

export function newFeedId(random: (count: number) => Uint8Array): string {
  return Buffer.from(random(feedIdBytes)).toString("base64url");
}

/** The part in the address: 256 bits that can't be found without the master key. */
export function feedToken(services: Pick<Services, "tokens">, feedId: string): string {
  return services.tokens.fingerprint(`calendar feed: ${feedId}`);
}

export function hashOfToken(token: string): string {
  return createHash("sha256").update(token).digest("base64url");
}

/** The complete address for calendar programs. */
export function feedLink(services: Services, feedId: string): string {
  return `${services.publicUrl()}/api/v1/calendar/read-feed?token=${feedToken(services, feedId)}`;
}
