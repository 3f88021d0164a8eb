/**
 * Of two serializable transactions that conflict, the one that commits first wins. So one person's stream of short commands
 * could make another's long command fail every time. While a command keeps failing, people who send such a stream pause, on
 * all nodes. No one else waits, so causing conflicts on purpose can't stall the school.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { LRUCache } from "lru-cache";
import type pg from "pg";
import { background, currentCaller } from "#engines/caller.ts";
import { withClient } from "./connections.ts";
import { lockSpace, starvationLock } from "./locks.ts";

/** More than anyone sends by hand. */
export const flood = { commands: 20, withinMs: 10_000 };
/** A command is starving from this attempt on. */
const starvingAttempt = 4;
const pause = { stepMs: 50, msMax: 3_000 };

/**
 * Holding this lock asks others to pause. Each request is its own transaction, so a node that dies or hangs holds the lock only
 * for the 0.2 seconds of the sleep.
 */
const askForPause = `select pg_advisory_xact_lock_shared(${lockSpace}, ${starvationLock}), pg_sleep(0.2)`;
const checkForPause = `select pg_try_advisory_xact_lock(${lockSpace}, ${starvationLock}) as is_free`;

export class Starvation {
  readonly #pool: pg.Pool;
  /** When each caller's latest commands began, by `performance.now()`. */
  readonly #recent = new LRUCache<string, number[]>({ max: 10_000 });
  #starving = 0;
  #isAsking = false;
  #checking: Promise<boolean> | null = null;

  constructor(pool: pg.Pool) {
    this.#pool = pool;
  }

  /** See `Store.giveWay`. */
  async giveWay(): Promise<void> {
    const [caller, began] = [currentCaller(), performance.now()];
    this.#recent.set(caller, [...(this.#recent.get(caller) ?? []), began].slice(-flood.commands));
    if (!this.#floods(caller)) return;
    while (performance.now() - began < pause.msMax && (await this.#isPaused())) await sleep(pause.stepMs);
  }

  /** Runs a command with its retries. `run` calls `onAttempt` before each attempt. */
  async watch<T>(run: (onAttempt: () => void) => Promise<T>): Promise<T> {
    const caller = currentCaller();
    let [attempts, isStarving] = [0, false];
    try {
      return await run(() => {
        if (++attempts !== starvingAttempt || caller === background || this.#floods(caller)) return;
        isStarving = true;
        this.#starving += 1;
        if (!this.#isAsking) void this.#ask();
      });
    } finally {
      if (isStarving) this.#starving -= 1;
    }
  }

  #floods(caller: string): boolean {
    const first = this.#recent.get(caller)?.at(-flood.commands);
    return first !== undefined && performance.now() - first < flood.withinMs;
  }

  async #ask(): Promise<void> {
    this.#isAsking = true;
    while (this.#starving > 0) if ((await this.#query(askForPause)) === null) break;
    this.#isAsking = false;
  }

  /** All who are waiting share one query, so they take one connection. */
  #isPaused(): Promise<boolean> {
    this.#checking ??= this.#query(checkForPause).then((result) => {
      this.#checking = null;
      return result?.rows[0]?.is_free === 0;
    });
    return this.#checking;
  }

  /** Null during an outage, which the commands themselves report. */
  #query(text: string) {
    return withClient(this.#pool, (client) => client.query<{ is_free?: 0 | 1 }>(text)).catch(() => null);
  }
}
