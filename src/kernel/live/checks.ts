/**
 * A check is a read that this node repeats whenever a commit touches what it depends on. People take turns, and
 * requests get their turn in between, so a change that affects thousands of pages doesn't stop the node.
 */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Clock } from "#base/clock.ts";
import { asCaller } from "#engines/caller.ts";
import type { Dependency } from "#engines/store/change-history.ts";
import type { Changes } from "#engines/store/changes.ts";
import { DependencyIndex, type Touched, touchedBy } from "./dependency-index.ts";

/** After a run, a check rests this long, or ten times as long as it took. Changes in between share the next run. */
export const restMsMin = 250;
const restMsMax = 5_000;
const restFactor = 10;
/** Leaves most connections to the database for requests. */
const workersMax = 6;
/** During overload, each worker rests this long between checks. A check costs a read, and often causes another. */
const overloadRestMs = 100;
/** One person's checks get a fifth of the time, however many there are. */
const shareFactor = 5;
/** One person's checks can run for this long before they have to wait. */
const burstMsMax = 2_000;
/** A run counts for no more than this. A longer one was probably waiting, not working. */
const countedMsMax = 1_000;

/** The state of one repeated read. Only `Checks` changes it. */
export abstract class Check {
  /** Whether something has changed since its last run began. */
  isDue = true;
  isEnded = false;
  running: Promise<void> | null = null;
  restsUntil = 0;
  timer: { readonly at: number; readonly cancel: () => void } | null = null;

  /** The person that it's for. Not the session, because anyone can open more of those. */
  abstract readonly owner: string;
  /** Reads, and adds the dependencies to `found`. */
  abstract read(found: Dependency[]): Promise<void>;
  abstract failed(error: unknown): void;
  /** Other checks that are due whenever this one is. */
  dependents(): Iterable<Check> {
    return [];
  }
}

export class Checks {
  readonly #clock: Clock;
  readonly #isOverloaded: () => boolean;
  readonly #index = new DependencyIndex<Check>();
  /** By owner, in the order of their turns. */
  readonly #queues = new Map<string, Set<Check>>();
  readonly #byOwner = new Map<string, Set<Check>>();
  readonly #busyOwners = new Set<string>();
  /** By owner: when their share will have covered the time that they have used. */
  readonly #coveredAt = new Map<string, number>();
  /** The commits during each run. Whether they matter is only known when it has ended. */
  readonly #meanwhile = new Map<Check, Touched[]>();
  #workers = 0;
  runs = 0;

  constructor(clock: Clock, isOverloaded: () => boolean = () => false) {
    this.#isOverloaded = isOverloaded;
    this.#clock = clock;
  }

  /** How many of this person's checks have started and not ended. */
  countOf(owner: string): number {
    return this.#byOwner.get(owner)?.size ?? 0;
  }

  start(check: Check): void {
    this.#list(check, []);
    this.#enqueue(check);
  }

  /** Starts a check without running it. No change that was reported so far may have touched `dependencies`. */
  resume(check: Check, dependencies: readonly Dependency[]): void {
    check.isDue = false;
    this.#list(check, dependencies);
  }

  #list(check: Check, dependencies: readonly Dependency[]): void {
    this.#byOwner.set(check.owner, (this.#byOwner.get(check.owner) ?? new Set<Check>()).add(check));
    this.#index.set(check, dependencies);
  }

  end(check: Check): void {
    check.isEnded = true;
    check.timer?.cancel();
    this.#queues.get(check.owner)?.delete(check);
    this.#index.delete(check);
    this.#byOwner.get(check.owner)?.delete(check);
    if (this.countOf(check.owner) > 0) return;
    this.#byOwner.delete(check.owner);
    this.#coveredAt.delete(check.owner);
  }

  /** Call this after each commit. */
  changed(changes: Changes): void {
    if (changes === null) {
      for (const check of this.#index.items()) this.touch(check);
      return;
    }
    const touched = touchedBy(changes);
    for (const commits of this.#meanwhile.values()) commits.push(touched);
    for (const check of this.#index.affectedBy(touched)) this.touch(check);
  }

  /** Runs the check soon. */
  touch(check: Check): void {
    if (check.isEnded) return;
    for (const dependent of check.dependents()) this.touch(dependent);
    check.isDue = true;
    if (check.running !== null) return;
    const restMs = check.restsUntil - this.#clock.monotonic();
    if (restMs > 0) this.touchAfter(check, restMs);
    else this.#enqueue(check);
  }

  /** Runs the check after `ms`, unless it runs before that. */
  touchAfter(check: Check, ms: number): void {
    const at = this.#clock.monotonic() + ms;
    if (check.isEnded || (check.timer !== null && check.timer.at <= at)) return;
    check.timer?.cancel();
    const cancel = this.#clock.after(ms, () => {
      check.timer = null;
      this.touch(check);
    });
    check.timer = { at, cancel };
  }

  /** Runs the check now if it's due. When this resolves, it has seen every commit from before this call. */
  async catchUp(check: Check): Promise<void> {
    await check.running;
    if (check.isDue && !check.isEnded) check.running ??= this.#run(check);
    await check.running;
  }

  /** Resolves when the runs that have begun are over. */
  async idle(): Promise<void> {
    await Promise.all([...this.#meanwhile.keys()].map((check) => check.running));
  }

  async #run(check: Check): Promise<void> {
    const found: Dependency[] = [];
    const commits: Touched[] = [];
    const began = this.#clock.monotonic();
    this.runs++;
    check.isDue = false;
    check.timer?.cancel();
    check.timer = null;
    this.#meanwhile.set(check, commits);
    await asCaller(check.owner, () => check.read(found)).catch((error: unknown) => {
      if (!check.isEnded) check.failed(error);
    });
    this.#meanwhile.delete(check);
    check.running = null;
    if (check.isEnded) return;
    const now = this.#clock.monotonic();
    check.restsUntil = now + Math.min(restMsMax, Math.max(restMsMin, (now - began) * restFactor));
    this.#index.set(check, found);
    if (check.isDue || commits.some((touched) => this.#index.isAffected(check, touched))) this.touch(check);
  }

  #enqueue(check: Check): void {
    this.#queues.set(check.owner, (this.#queues.get(check.owner) ?? new Set<Check>()).add(check));
    if (this.#workers < workersMax) void this.#work();
  }

  async #work(): Promise<void> {
    this.#workers++;
    for (;;) {
      await nextTurn();
      if (this.#isOverloaded())
        await new Promise<void>((resume) => this.#clock.after(overloadRestMs, resume));
      const check = this.#take();
      if (check === null) break;
      this.#busyOwners.add(check.owner);
      const began = this.#clock.monotonic();
      await this.catchUp(check);
      this.#endTurn(check.owner, began);
    }
    this.#workers--;
  }

  /** Lets the owner have another turn, after a pause if they have used more than their share. */
  #endTurn(owner: string, began: number): void {
    const now = this.#clock.monotonic();
    const usedMs = Math.min(countedMsMax, now - began);
    const coveredAt = Math.max(began, this.#coveredAt.get(owner) ?? 0) + usedMs * shareFactor;
    if (this.#byOwner.has(owner)) this.#coveredAt.set(owner, coveredAt);
    const pauseMs = coveredAt - now - burstMsMax * shareFactor;
    if (pauseMs <= 0) this.#busyOwners.delete(owner);
    else
      this.#clock.after(pauseMs, () => {
        this.#busyOwners.delete(owner);
        if (this.#workers < workersMax) void this.#work();
      });
  }

  #take(): Check | null {
    for (const [owner, queue] of this.#queues) {
      if (this.#busyOwners.has(owner)) continue;
      const [check] = queue;
      this.#queues.delete(owner);
      if (check === undefined) continue;
      queue.delete(check);
      if (queue.size > 0) this.#queues.set(owner, queue);
      return check;
    }
    return null;
  }
}
