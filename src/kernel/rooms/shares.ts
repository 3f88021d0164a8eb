/** What one member, or one network of guests, may take of a room. New connections don't give them more. */
import { minuteMs } from "#base/time-units.ts";
import { type Rate, takeToken } from "#base/token-bucket.ts";
import { postLimit } from "../access/posting.ts";
import { Refusal } from "../declare/errors.ts";
import type { Member } from "../declare/room.ts";

export const requestRate: Rate = { burst: 60, everyMs: 50 };

/**
 * A whole lecture hall can share one network, but real guests stay connected. So a network's guests who have left may only
 * outnumber its present ones by this many.
 */
export const absentGuestsMax = 100;
/** How long guests who have left count toward that limit, so that one prank doesn't lock the hall out for good. */
export const absentGuestMs = 2 * minuteMs;

const postRate: Rate = { burst: postLimit.attemptsMax, everyMs: postLimit.windowMs / postLimit.attemptsMax };

export function tooFast(): Refusal {
  return new Refusal("rate_limited", "You're sending too fast. Wait a moment.", { retryAfterMs: 5_000 });
}

export class Shares {
  readonly #bucketsFullAt = new Map<string, number>();
  /** By network: the guests who have saved something, and when some of them left. */
  readonly #guests = new Map<
    string,
    { readonly seated: Set<string>; readonly absent: Map<string, number> }
  >();

  /** Refuses a member who sends too much, in all their tabs together. */
  countMessage(memberId: string, receivedAt: number, isPost = false): void {
    const [bucket, rate] = isPost ? [`posts ${memberId}`, postRate] : [memberId, requestRate];
    const fullAt = takeToken(this.#bucketsFullAt.get(bucket) ?? 0, rate, receivedAt);
    if (fullAt === null) throw tooFast();
    this.#bucketsFullAt.set(bucket, fullAt);
  }

  /** Forgets the buckets that are full again. */
  prune(now: number): void {
    for (const [id, fullAt] of this.#bucketsFullAt) if (fullAt <= now) this.#bucketsFullAt.delete(id);
  }

  /**
   * Refuses a new guest from a network where too many have joined and left again. `hasJoined` comes from the room, because only
   * it knows who joined before it was loaded.
   */
  arrive({ id, network = "" }: Member, now: number, hasJoined: boolean): void {
    const guests = this.#guests.get(network);
    if (guests === undefined || guests.absent.delete(id) || hasJoined) return;
    const present = guests.seated.size - guests.absent.size;
    const recent = [...guests.absent.values()].filter((leftAt) => leftAt > now - absentGuestMs);
    if (recent.length >= present + absentGuestsMax)
      throw new Refusal("too_many_guests", "Too many guests have joined from your network. Sign in to join.");
  }

  seat({ id, network }: Member): void {
    if (network === undefined) return;
    const guests = this.#guests.get(network) ?? { seated: new Set(), absent: new Map() };
    this.#guests.set(network, guests);
    guests.seated.add(id);
  }

  leave({ id, network = "" }: Member, now: number): void {
    const guests = this.#guests.get(network);
    if (guests?.seated.has(id)) guests.absent.set(id, now);
  }
}
