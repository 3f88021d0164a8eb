/**
 * Keeps guessing codes slow, although a whole school can join from one address. Right codes cost nothing. After too many
 * wrong ones, an address can only use codes that have worked there before, and only at a slow rate. So one student who
 * guesses can't keep the class out, and no one learns of a code that their neighbors don't have. Processes tell
 * each other about wrong codes, so more nodes don't mean more guesses.
 */

import { LRUCache } from "lru-cache";
import { upToEntries } from "#base/cache-size.ts";
import type { Clock } from "#base/clock.ts";
import { networkOf } from "#base/net/network.ts";
import { type Rate, takeToken } from "#base/token-bucket.ts";
import { type Bus, everyNode } from "#engines/bus/port.ts";
import { Refusal } from "../declare/errors.ts";

export const wrongCodes: Rate = { burst: 100, everyMs: 1_000 };
const attemptsWhileLimited: Rate = { burst: 100, everyMs: 50 };
const addressesMax = 20_000;
const wrongCodeTopic = everyNode("wrong-codes");

export class Guesses {
  readonly #buckets = new LRUCache<string, { wrong: number; limited: number }>(upToEntries(addressesMax));
  readonly #known = new LRUCache<string, true>(upToEntries(addressesMax));
  readonly #clock: Clock;
  readonly #tellOthers: (network: string) => void;
  readonly close: () => void;

  constructor({ bus, clock }: { readonly bus: Bus; readonly clock: Clock }) {
    const self = `${bus.node}/guesses-${bus.process}`;
    this.#clock = clock;
    this.#tellOthers = (key) => bus.send(self, wrongCodeTopic, key);
    this.close = bus.listen(wrongCodeTopic, (key, from) => {
      if (from === self) return;
      const buckets = this.#bucketsOf(key as string);
      const wrong = takeToken(buckets.wrong, wrongCodes, clock.monotonic());
      if (wrong !== null) this.#buckets.set(key as string, { ...buckets, wrong });
    });
  }

  #bucketsOf(key: string) {
    return this.#buckets.get(key) ?? { wrong: 0, limited: 0 };
  }

  /** Records that someone at this address is allowed in the room, such as its host. */
  know(address: string, roomId: string): void {
    this.#known.set(`${networkOf(address)} ${roomId}`, true);
  }

  /** Counts an attempt that found this room, or none. Throws if the client may not learn which it was. */
  count(address: string, roomId: string | null): void {
    const now = this.#clock.monotonic();
    const key = networkOf(address);
    const buckets = this.#bucketsOf(key);
    const wrong = takeToken(buckets.wrong, wrongCodes, now);
    if (wrong !== null) {
      if (roomId !== null) this.know(address, roomId);
      else {
        this.#buckets.set(key, { ...buckets, wrong });
        this.#tellOthers(key);
      }
      return;
    }
    const limited = takeToken(buckets.limited, attemptsWhileLimited, now);
    if (limited !== null) this.#buckets.set(key, { ...buckets, limited });
    if (limited !== null && roomId !== null && this.#known.has(`${key} ${roomId}`)) return;
    throw new Refusal("rate_limited", "Too many wrong codes were tried from your network. Wait a moment.", {
      retryAfterMs: 2 * wrongCodes.everyMs,
    });
  }
}
