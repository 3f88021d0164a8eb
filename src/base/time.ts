/**
 * The current time, for code that read operations use too. A read never gets the time as a number. It asks with these functions,
 * and each question notes when its answer will change. So the kernel knows how long the read's answer is right, and no date can
 * be forgotten.
 */

import { dayMs } from "./time-units.ts";
import { zonedAt } from "./time-zone.ts";

/** The time of one read. */
export class ReadClock {
  readonly #now: number;
  #changesAt = Infinity;
  #isExact = false;

  constructor(now: number) {
    this.#now = now;
  }

  /** The first instant at which one of the questions so far has another answer. */
  get changesAt(): number {
    return this.#changesAt;
  }

  /** Whether the read took the exact time. Then its answer can't be kept. */
  get isExact(): boolean {
    return this.#isExact;
  }

  hasCome(instant: number): boolean {
    if (instant > this.#now) this.#changesAt = Math.min(this.#changesAt, instant);
    return instant <= this.#now;
  }

  startOfToday(timeZone: string): number {
    const { start, end } = dayAround(this.#now, timeZone);
    this.#changesAt = Math.min(this.#changesAt, end);
    return start;
  }

  /** Returns the exact time, and records that it was used. JavaScript also calls this if a cast lets the clock be used as a number. */
  valueOf(): number {
    this.#isExact = true;
    return this.#now;
  }
}

/** Reads get a `ReadClock`. Commands, policies and jobs get milliseconds UTC, because their results aren't cached. */
export type Time = number | ReadClock;

/** Whether it's `instant` or later. */
export function hasCome(instant: number, now: Time): boolean {
  return typeof now === "number" ? instant <= now : now.hasCome(instant);
}

/** Whether it's later than `instant`. Work that is due at an instant is only late after it. */
export function hasPassed(instant: number, now: Time): boolean {
  return hasCome(instant + 1, now);
}

/** When today began, in milliseconds UTC. */
export function startOfToday(now: Time, timeZone = "UTC"): number {
  return typeof now === "number" ? dayAround(now, timeZone).start : now.startOfToday(timeZone);
}

/** The exact time in milliseconds UTC. A read that uses it can't be cached, and its live updates can't know when its answer changes. */
export function exactTime(now: Time): number {
  return now.valueOf();
}

interface Day {
  readonly start: number;
  readonly end: number;
}

/** The day that was last asked for in each time zone, because time zones are slow. */
const lastDays = new Map<string, Day>();

function dayAround(instant: number, timeZone: string): Day {
  if (timeZone === "UTC") {
    const start = Math.floor(instant / dayMs) * dayMs;
    return { start, end: start + dayMs };
  }
  const last = lastDays.get(timeZone);
  if (last !== undefined && last.start <= instant && instant < last.end) return last;
  const start = zonedAt(instant, timeZone).startOfDay();
  const day = { start: start.epochMilliseconds, end: start.add({ days: 1 }).startOfDay().epochMilliseconds };
  lastDays.set(timeZone, day);
  return day;
}
