/**
 * Decides which calls run next when a process has more than it can do, and which are refused (load shedding).
 *
 * Left alone, Node serves requests in the order of their sockets, and the backlog grows where no one can see it. So
 * calls only start for a short time slice in each turn of the event loop, and while the store has room. The rest wait
 * here, by priority. A burst may wait for seconds. A longer wait is overload: then the wait is cut short, so that the
 * calls that do run are still fast (CoDel, as in Maurer, "Fail at Scale", ACM Queue 13(8), 2015).
 */
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import type { Random } from "#base/random.ts";
import { isMemoryShort } from "#base/workers/memory.ts";
import { Unavailable } from "#engines/errors.ts";
import { FairQueue } from "#engines/fair-queue.ts";
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";
import type { Priority } from "../declare/operation.ts";

/** After this long, the event loop gets to read the sockets again. It accepts only one new connection in each turn. */
const sliceMs = 5;
/**
 * It's overload when a call has waited this long. Refusing only adds requests unless the backlog would go on growing, and this
 * is enough for the pages of a lost node to arrive. Calls of low priority don't count, because they wait even while others don't.
 */
export const burstMsMax = 8_000;
/** How long a call can wait. A command of high priority waits for as long as it takes, because sent again it could be late. */
export const waitMsMax = {
  burst: { high: 15_000, normal: 15_000, low: 8_000 },
  overload: { high: 15_000, normal: 500, low: 0 },
} as const;
/** Overload ends when no call has waited for this long. */
export const recoveryMs = 1_000;
/** How long background work waits for the calls before each of its reads and commands. So it slows down, but never stops. */
export const giveWayMsMax = 1_000;
/** How many reads, and how many writes, the store has before calls wait. More would only queue there, in no order. */
export const storeBacklogMax = { sqlite: 1_024, postgres: 128 } as const;
/** How many calls of each priority can wait. */
const waitingMax = 8_192;
/** How many calls are offered one turn of the event loop. The time slice usually ends first. */
const startsPerTurnMax = 64;
/** Refused callers come back at different times within this range. */
const retryAfterMs = { min: 2_000, spread: 4_000 };

const priorities = ["high", "normal", "low"] as const;
type Access = "read" | "write";

/**
 * Pass the same map, empty at first, to all calls of a batch. Those with the same priority then share one place in the queue, so
 * that a page gets all of its reads or none.
 */
export type SharedPlaces = Map<Priority, Promise<void>>;

export interface QueuedCall {
  readonly caller: string;
  readonly priority: Priority;
  /** Which of the store's queues it needs. Reads go on while commands wait for a disk or an election. */
  readonly access: Access;
  readonly places?: SharedPlaces | undefined;
}

interface Waiter extends PromiseWithResolvers<void> {
  readonly since: number;
  readonly cancelTimeout: (() => void) | null;
}

/** The calls that wait in one process. */
export class CallQueue {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #storeBacklogMax: number;
  readonly #lines = priorities.flatMap((priority) =>
    (["write", "read"] as const).map((access) => ({
      priority,
      access,
      waiters: new FairQueue<Waiter>(waitingMax),
    })),
  );
  readonly #inStore = { read: 0, write: 0 };
  /** Background work that goes on when no call is waiting. */
  readonly #givingWay = new Set<() => void>();
  #waiting = 0;
  #refused = 0;
  /** Null until a call starts in this turn of the event loop. */
  #sliceEndsAt: number | null = null;
  #isTurnScheduled = false;
  /** The waiting calls that aren't of low priority, oldest first. */
  readonly #pressing = new Set<Waiter>();
  /** When a call last waited during an overload. Null without one. */
  #overloadedAt: number | null = null;

  constructor(options: {
    readonly clock: Clock;
    readonly random: Random;
    readonly store: Pick<Store, "engine">;
  }) {
    this.#clock = options.clock;
    this.#random = options.random;
    this.#storeBacklogMax = storeBacklogMax[options.store.engine];
  }

  /** Resolves when the call may start. Throws `Unavailable` if the process is too busy for it. */
  enter(call: QueuedCall): Promise<void> {
    const place = call.places?.get(call.priority) ?? this.#wait(call);
    call.places?.set(call.priority, place);
    return place;
  }

  async #wait(call: QueuedCall): Promise<void> {
    const isOverloaded = this.isOverloaded();
    const limitMs = waitMsMax[isOverloaded ? "overload" : "burst"][call.priority];
    if ((isMemoryShort() && call.priority === "low") || limitMs === 0) throw this.#refusal();
    if (this.#waiting === 0 && this.#hasRoom(call.access) && this.#hasTime()) return;

    const line = this.#lines.find(
      ({ priority, access }) => priority === call.priority && access === call.access,
    );
    const waiters = present(line, "each kind of call has a line").waiters;
    const waiter: Waiter = {
      ...Promise.withResolvers<void>(),
      since: this.#clock.monotonic(),
      cancelTimeout:
        call.priority === "high" && call.access === "write"
          ? null
          : this.#clock.after(limitMs, () => {
              waiters.delete(call.caller, waiter);
              this.#leave(waiter).reject(this.#refusal());
            }),
    };
    if (call.priority !== "low") this.#pressing.add(waiter);
    this.#waiting++;
    const dropped = waiters.push(call.caller, waiter);
    if (dropped !== null) this.#leave(dropped).reject(this.#refusal());
    this.#scheduleTurn();
    await waiter.promise;
  }

  /** Counts a read or write for as long as the store has it. */
  async track<T>(access: Access, work: () => Promise<T>): Promise<T> {
    this.#inStore[access]++;
    try {
      return await work();
    } finally {
      this.#inStore[access]--;
      if (this.#waiting > 0) this.#scheduleTurn();
    }
  }

  /**
   * The store for background work, which lets waiting calls go first. One of its steps can take far longer than a time slice,
   * so by merely taking turns, a release of grades would lock out the students who come to see them.
   */
  afterCalls(store: Store): Store {
    return withAccess(store, {
      read: (work, options) => this.#giveWay(() => store.read(work, options)),
      write: (work, options) => this.#giveWay(() => store.write(work, options)),
    });
  }

  async #giveWay<T>(work: () => Promise<T>): Promise<T> {
    if (this.#waiting > 0) {
      const { promise, resolve } = Promise.withResolvers<void>();
      const cancel = this.#clock.after(giveWayMsMax, resolve);
      this.#givingWay.add(resolve);
      await promise;
      this.#givingWay.delete(resolve);
      cancel();
    }
    return work();
  }

  /** Whether calls keep arriving faster than they are answered. Work that can wait should. */
  isOverloaded(): boolean {
    const now = this.#clock.monotonic();
    // Without this delay, refusing calls would end the overload, and the backlog would be back.
    if (this.#waiting === 0 && now - (this.#overloadedAt ?? now) >= recoveryMs) this.#overloadedAt = null;
    const [oldest] = this.#pressing;
    if (oldest !== undefined && now - oldest.since >= burstMsMax) this.#overloadedAt = now;
    return this.#overloadedAt !== null;
  }

  /** For the metrics page. */
  figures(): Readonly<Record<string, number>> {
    return {
      calls_waiting: this.#waiting,
      calls_shed_total: this.#refused,
      overloaded: this.isOverloaded() ? 1 : 0,
    };
  }

  #hasRoom(access: Access): boolean {
    return this.#inStore[access] < this.#storeBacklogMax;
  }

  #hasTime(): boolean {
    const now = this.#clock.monotonic();
    if (this.#sliceEndsAt === null) {
      this.#sliceEndsAt = now + sliceMs;
      this.#scheduleTurn();
    }
    return now < this.#sliceEndsAt;
  }

  #scheduleTurn(): void {
    if (this.#isTurnScheduled) return;
    this.#isTurnScheduled = true;
    setImmediate(() => {
      this.#isTurnScheduled = false;
      this.#sliceEndsAt = null;
      // Each call gets its own callback. A call does its work after the callback that starts it, and the next callback must see
      // how much of the time slice that used.
      for (let left = Math.min(this.#waiting, startsPerTurnMax); left > 0; left--)
        setImmediate(() => this.#startNext());
    });
  }

  #startNext(): void {
    for (const { access, waiters } of this.#lines) {
      if (waiters.size === 0 || !this.#hasRoom(access)) continue;
      const waiter = this.#hasTime() ? waiters.shift() : null;
      if (waiter !== null) this.#leave(waiter).resolve();
      return;
    }
  }

  #leave(waiter: Waiter): Waiter {
    waiter.cancelTimeout?.();
    if (--this.#waiting === 0) for (const goOn of this.#givingWay) goOn();
    this.#pressing.delete(waiter);
    if (this.#overloadedAt !== null) this.#overloadedAt = this.#clock.monotonic();
    return waiter;
  }

  #refusal(): Unavailable {
    this.#refused++;
    const share = (this.#random.bytes(1)[0] ?? 0) / 256;
    return new Unavailable("Lyceum is very busy right now. Try again in a few seconds.", {
      retryAfterMs: Math.round(retryAfterMs.min + share * retryAfterMs.spread),
    });
  }
}
