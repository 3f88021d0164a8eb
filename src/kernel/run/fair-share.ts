/**
 * Shares the main thread and the store between callers. Without it, one person could send a hundred allowed requests of
 * 200 ms each, from as many sessions as they like, and everyone else would wait behind them.
 *
 * - Slow work is charged to its caller. Callers who use more than half of the thread's time are paused.
 * - A caller has only a few reads and commands in the store's queues, and in `prepare`. The rest wait in their own line.
 */
import type { Clock } from "#base/clock.ts";
import { background, currentCaller } from "#engines/caller.ts";
import type { Store } from "#engines/store/port.ts";
import { withAccess } from "#engines/store/with-access.ts";
import { Refusal } from "../declare/errors.ts";
import type { CallQueue } from "./call-queue.ts";
import { OwnWaits } from "./own-waits.ts";
import { createThreadMeter } from "./thread-meter.ts";

/** Work up to this long is free, so that ordinary requests never wait. Their number is limited by the transports. */
const freeMs = 4;
/** Each millisecond of slow work takes this many to pay off. */
const payOffFactor = 2;
/** How much slow work a caller can do before the first wait. */
export const burstMs = 300;
/** How many of a caller's reads and commands are in the store at a time. PostgreSQL has only a few connections. */
export const inStoreMax = { sqlite: 64, postgres: 8 } as const;
/**
 * How many of one person's commands are in the store at a time. PostgreSQL has 8 connections for all commands, and commands on
 * the same row wait for each other.
 */
export const writingMax = 2;
/** How many calls of one operation a caller prepares at a time. A whole school can sign in from one address. */
export const preparingMax = { person: 2, address: 512 } as const;
/** How many more can wait. */
const waitingMax = 1_024;
/**
 * More waiting calls than this from one caller count as a flood. No page has that many waiting for the store or for `prepare`,
 * and a page uploads one file at a time.
 */
export const floodMin = { store: 64, prepare: 2 } as const;

export interface FairShare {
  /** The same store, but each read and command waits for its caller's share and is charged to it. */
  readonly store: Store;
  /**
   * The time that counts for a command that arrived at `receivedAt`, in milliseconds UTC. The caller's waits for their own share
   * since then are added. Otherwise they could hold commands back, and cancel some after the deadline.
   */
  countsFrom(caller: string, receivedAt: number): number;
  /** Resolves when the caller is within their share. */
  wait(): Promise<void>;
  /** Waits for the caller's share, runs `work`, and charges them for all of its time on the thread. */
  run<T>(work: () => T): Promise<Awaited<T>>;
  /** The same for an operation's `prepare`. Each has its own line, so that slow uploads don't hold up their sender's answers. */
  prepare<T>(operation: string, work: () => T): Promise<Awaited<T>>;
  /** Runs `work` and charges the caller for what it does before it returns. */
  charged<T>(work: () => T): T;
  /** Charges the caller for work that can't be measured. */
  charge(usedMs: number): void;
}

/** Thrown by work whose caller has used up their share while it was queued. It's tried again later. */
class OverShare extends Error {}

/** Time is only charged if the clock can tell the thread's CPU time. */
export function createFairShare(store: Store, clock: Clock, queue: Pick<CallQueue, "track">): FairShare {
  const cpuMs = () => clock.threadCpuMs?.() ?? 0;
  /** By caller: when their slow work will be paid off. */
  const paidOffAt = new Map<string, number>();
  const lines = new Map<string, { running: number; readonly waiting: (() => void)[] }>();
  const ownWaits = new OwnWaits(clock);
  const meter = createThreadMeter(cpuMs, charge);
  let sweepAt = 0;

  const pauseMs = (caller: string) =>
    paidOffAt.has(caller) ? (paidOffAt.get(caller) ?? 0) - clock.monotonic() - burstMs * payOffFactor : 0;

  function charge(caller: string, usedMs: number): void {
    if (usedMs <= freeMs || caller === background || clock.threadCpuMs === undefined) return;
    const now = clock.monotonic();
    if (now >= sweepAt) {
      for (const [each, at] of paidOffAt) if (at <= now) paidOffAt.delete(each);
      sweepAt = now + 60_000;
    }
    const from = Math.max(now - usedMs, paidOffAt.get(caller) ?? 0);
    paidOffAt.set(caller, from + (usedMs - freeMs) * payOffFactor);
  }

  async function wait(caller: string): Promise<void> {
    while (pauseMs(caller) > 0)
      await ownWaits.record(caller, new Promise<void>((resolve) => clock.after(pauseMs(caller), resolve)));
  }

  async function run<T>(work: () => T): Promise<Awaited<T>> {
    const caller = currentCaller();
    while (pauseMs(caller) > 0) await wait(caller);
    return await measured(caller, work);
  }

  function measured<T>(caller: string, work: () => T) {
    return caller === background || clock.threadCpuMs === undefined ? work() : meter.measure(caller, work);
  }

  /** Runs `use` when fewer than `runningMax` of this line are running. */
  async function inLine<T>(
    name: string,
    runningMax: number,
    use: () => Promise<T>,
    waitsFor: keyof typeof floodMin = "store",
  ): Promise<T> {
    const line = lines.get(name) ?? { running: 0, waiting: [] };
    lines.set(name, line);
    if (line.running < runningMax) line.running++;
    else if (line.waiting.length < waitingMax) {
      const isFlood = line.waiting.length >= floodMin[waitsFor];
      const turn = new Promise<void>((start) => line.waiting.push(start));
      await (isFlood ? ownWaits.record(currentCaller(), turn) : turn);
    } else
      throw new Refusal("rate_limited", "You have too many requests in progress. Send fewer at a time.", {
        retryAfterMs: 1_000,
      });
    try {
      return await use();
    } finally {
      // The place goes straight to the next in line.
      const start = line.waiting.shift();
      if (start !== undefined) start();
      else if (--line.running === 0) lines.delete(name);
    }
  }

  function shared<Access, Value, Result>(
    submit: (work: (access: Access) => Promise<Value>) => Promise<Result>,
    work: (access: Access) => Promise<Value>,
  ): Promise<Result> {
    const caller = currentCaller();
    if (caller === background) return meter.leaveOut(() => submit(work));
    const chargedWork = async (access: Access) => {
      if (pauseMs(caller) > 0) throw new OverShare();
      // Work on PostgreSQL waits for the network, and the time in between belongs to others.
      if (store.engine === "postgres") return measured(caller, () => work(access));
      const began = cpuMs();
      try {
        return await work(access);
      } finally {
        charge(caller, cpuMs() - began);
      }
    };
    return inLine(caller, inStoreMax[store.engine], async () => {
      for (;;) {
        if (pauseMs(caller) > 0) await wait(caller);
        try {
          return await meter.leaveOut(() => submit(chargedWork));
        } catch (error) {
          if (!(error instanceof OverShare)) throw error;
        }
      }
    });
  }

  const own: Pick<Store, "read" | "write"> = {
    read: (work, options) =>
      shared((each: typeof work) => queue.track("read", () => store.read(each, options)), work),
    write(work, options) {
      const caller = currentCaller();
      const write = () =>
        shared((each: typeof work) => queue.track("write", () => store.write(each, options)), work);
      const hasOwnLine = store.engine === "postgres" && caller.startsWith("person:");
      return hasOwnLine ? inLine(`${caller} commands`, writingMax, write) : write();
    },
  };
  return {
    store: withAccess(store, own),
    countsFrom: (caller, receivedAt) => receivedAt + ownWaits.msSince(caller, receivedAt),
    wait: () => wait(currentCaller()),
    run,
    prepare(operation, work) {
      const caller = currentCaller();
      if (caller === background) return run(work);
      const runningMax = preparingMax[caller.startsWith("address:") ? "address" : "person"];
      return inLine(`${caller} ${operation}`, runningMax, () => run(work), "prepare");
    },
    charge: (usedMs) => charge(currentCaller(), usedMs),
    charged(work) {
      const began = cpuMs();
      try {
        return work();
      } finally {
        charge(currentCaller(), cpuMs() - began);
      }
    },
  };
}
