/** Where a student stands in each skill, as a fold over their answers. The rules are those that did best in `eval/path.ts`. */
import { dayMs } from "#base/time-units.ts";

/** This many correct answers in a row pass a skill. */
export const streakToPass = 2;
/** The days from one review of a passed skill to the next. The last gap repeats. */
const reviewDays = [1, 3, 7, 14, 30, 60] as const;

export interface SkillAnswer {
  readonly skillId: string;
  readonly isCorrect: boolean;
  /** Milliseconds UTC. */
  readonly at: number;
}

export interface Standing {
  /** Correct answers since the last wrong one. */
  readonly streak: number;
  /** When it was last answered, or 0. */
  readonly answeredAt: number;
  /** When it should be reviewed. Null until it's passed, and after a wrong answer. */
  readonly reviewAt: number | null;
  /** Reviews in a row that were due and correct. */
  readonly reviews: number;
  /** Whether it was ever passed. A slip doesn't lock the skills that build on it again. */
  readonly wasPassed: boolean;
}

export const untouched: Standing = { streak: 0, answeredAt: 0, reviewAt: null, reviews: 0, wasPassed: false };

/** Whether the student has passed the skill, and has made no mistake in it since. */
export const isPassed = ({ reviewAt }: Standing): boolean => reviewAt !== null;

/** The standing after one more answer. */
export function standingAfter(before: Standing, { isCorrect, at }: Omit<SkillAnswer, "skillId">): Standing {
  if (!isCorrect) return { ...untouched, answeredAt: at, wasPassed: before.wasPassed };
  const after = { ...before, streak: before.streak + 1, answeredAt: at };
  // Cramming doesn't lengthen the gap: only a review that was due does.
  if (after.streak < streakToPass || (before.reviewAt !== null && at < before.reviewAt)) return after;
  const reviews = isPassed(before) ? before.reviews + 1 : 0;
  const days = reviewDays[Math.min(reviews, reviewDays.length - 1)] ?? 1;
  return { ...after, reviews, reviewAt: at + days * dayMs, wasPassed: true };
}

/** The standing in each skill that has answers. `answers` are oldest first. */
export function standingsOf(answers: Iterable<SkillAnswer>): Map<string, Standing> {
  const standings = new Map<string, Standing>();
  for (const answer of answers)
    standings.set(answer.skillId, standingAfter(standings.get(answer.skillId) ?? untouched, answer));
  return standings;
}
