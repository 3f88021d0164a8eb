/** Calculates progress and the next step. */
import { hasCome, hasPassed, type Time } from "#base/time.ts";
import { readingStates } from "#contributions/reading.ts";
import type { NextStep, ProgressCount, ProgressItem } from "./schema.ts";

type Parts = Pick<ProgressCount, "read" | "materials" | "submitted" | "assignments">;

/** Each material and activity counts as one. Rounded down, so that 100% means everything. */
export function withPercent(parts: Parts): ProgressCount {
  const all = parts.materials + parts.assignments;
  const done = parts.read + parts.submitted;
  return { ...parts, percent: all === 0 ? null : Math.floor((100 * done) / all) };
}

function isReading({ state }: ProgressItem): boolean {
  return readingStates.some((each) => each === state);
}

export function countOf(items: readonly ProgressItem[]): ProgressCount {
  const counted = items.filter(({ isCounted }) => isCounted);
  const materials = counted.filter(isReading);
  const work = counted.filter((item) => !isReading(item));
  return withPercent({
    read: materials.filter(({ isDone }) => isDone).length,
    materials: materials.length,
    submitted: work.filter(({ isDone }) => isDone).length,
    assignments: work.length,
  });
}

const soonMs = 3 * 86_400_000;

/**
 * What to do next: first overdue work that can still be submitted, then what is due within three days, then what was
 * started, then the first open item of the course. `untilOf` returns an assignment's closing date.
 */
export function nextStepOf(
  items: readonly ProgressItem[],
  { now, untilOf }: { readonly now: Time; readonly untilOf: ReadonlyMap<string, number | null> },
): NextStep | null {
  const open = items.filter((item) => {
    if (item.isDone || !item.isCounted) return false;
    const until = untilOf.get(item.id) ?? null;
    return isReading(item)
      ? item.state !== "locked"
      : item.state !== "upcoming" && (until === null || !hasPassed(until, now));
  });
  const assignments = open
    .filter(({ dueAt }) => dueAt !== null)
    .sort((one, other) => (one.dueAt ?? 0) - (other.dueAt ?? 0));
  const overdue = assignments.find(({ state }) => state === "missing");
  if (overdue !== undefined) return { why: "overdue", item: overdue };
  const soon = assignments.find(
    ({ dueAt }) => dueAt !== null && !hasPassed(dueAt, now) && hasCome(dueAt - soonMs, now),
  );
  if (soon !== undefined) return { why: "due_soon", item: soon };
  const begun = open.find(({ state }) => state === "opened" || state === "draft");
  if (begun !== undefined) return { why: "go_on", item: begun };
  const [first] = open;
  if (first === undefined) return null;
  return { why: isReading(first) ? "read" : "submit", item: first };
}
