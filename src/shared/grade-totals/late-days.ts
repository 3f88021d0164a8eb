/**
 * How a student's late days for the term are spent (docs/teach/calculation.md). It never looks at points, so grading can't move a
 * day, and what students are told before they submit stays true.
 */
import { percentForDays, type Work } from "./work-grade.ts";

/** The days by which each student of a course may be late without a deduction. */
export interface LateDayRule {
  /** For the whole term. */
  readonly days: number;
  /** The most for one activity, or null. */
  readonly daysEach: number | null;
}

/** Work for which late days can matter. */
export interface LateWork {
  /** Ids sort by age. */
  readonly id: string;
  /** The due date without extensions. If an extension could put work behind other work, it could lower its grade. */
  readonly usualDueAt: number | null;
  readonly work: Work;
}

/** A student's late days, as they concern one activity. */
export interface LateDays {
  /** The late days that this activity can use, after the work that comes before it has taken its share. */
  readonly available: number;
  readonly spent: number;
  /** The late days that the student has left for the term, after all their work. */
  readonly left: number;
}

/** `works` in the order in which they get late days. */
export function inOrderOfDueDates<Each extends LateWork>(works: readonly Each[]): Each[] {
  const dueKey = ({ usualDueAt }: Each) => usualDueAt ?? Number.MAX_SAFE_INTEGER;
  return works.toSorted((one, other) => dueKey(one) - dueKey(other) || (one.id < other.id ? -1 : 1));
}

/**
 * The late days of each of one student's `works`, by id. A teammate can submit group work at any time, so that only gets what the
 * student's own work leaves, attempt by attempt in the order in which they came in.
 */
export function spendLateDays(
  { days, daysEach }: LateDayRule,
  works: readonly LateWork[],
): Map<string, LateDays> {
  const byDueDate = inOrderOfDueDates(works);
  const arrivals = byDueDate
    .filter(({ work }) => work.isShared)
    .flatMap(({ id, work }) =>
      work.attempts.map(({ receivedAt }, at) => ({
        id,
        receivedAt: receivedAt ?? 0,
        work: { ...work, attempts: work.attempts.slice(0, at + 1) },
      })),
    );
  const turns = [
    ...byDueDate.filter(({ work }) => !work.isShared),
    ...arrivals.sort((one, other) => one.receivedAt - other.receivedAt),
    // Group work without an attempt still has to know what it could get.
    ...byDueDate.filter(({ work }) => work.isShared && work.attempts.length === 0),
  ];
  let left = days;
  const spending = new Map<string, Omit<LateDays, "left">>();
  for (const { id, work } of turns) {
    left += spending.get(id)?.spent ?? 0;
    const available = Math.min(left, daysEach ?? left);
    const spent = daysTaken(work, available);
    left -= spent;
    spending.set(id, { available, spent });
  }
  return new Map([...spending].map(([id, each]) => [id, { ...each, left }]));
}

/**
 * The late days that this work uses: the most that any attempt needs, or what the chosen attempt needs. Even if the latest
 * attempt is the one that counts, an earlier one counts until the latest is graded. Days that don't reduce a deduction aren't
 * used.
 */
function daysTaken({ attempts, latePolicy, counts }: Work, available: number): number {
  const needs = attempts
    .filter(({ attempt }) => typeof counts !== "number" || attempt === counts)
    .map(({ daysLate }) => {
      const days = Math.min(available, daysLate);
      return percentForDays(latePolicy, daysLate - days) < percentForDays(latePolicy, daysLate) ? days : 0;
    });
  return Math.max(0, ...needs);
}
