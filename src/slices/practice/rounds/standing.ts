/** How far a student is with each skill, as a fold over their answers. */
import { dayMs } from "#base/time-units.ts";
import { isOnTrack, type SkillMastery } from "#slices/skills/api.ts";

/** The days from one review of a skill to the next. The last gap repeats. */
const reviewDays = [1, 3, 7, 14, 30, 60] as const;

export interface SkillAnswer {
  readonly skillId: string;
  /** Milliseconds UTC. */
  readonly at: number;
  /** The skill's mastery after this answer. The skills slice decides what is on track, so path and map agree. */
  readonly after: Pick<SkillMastery, "chance" | "rightInARow">;
}

export interface Standing {
  /** Correct answers since the last wrong one. */
  readonly streak: number;
  /** When it was last answered, or 0. */
  readonly answeredAt: number;
  /** When it should be reviewed. Null until it's on track, and after a wrong answer. */
  readonly reviewAt: number | null;
  /** Reviews in a row that were due and correct. */
  readonly reviews: number;
  /** Whether the student was ever on track in this skill. A later mistake then doesn't lock the skills that build on it again. */
  readonly wasOnTrack: boolean;
}

export const untouched: Standing = {
  streak: 0,
  answeredAt: 0,
  reviewAt: null,
  reviews: 0,
  wasOnTrack: false,
};

/** Whether the student is on track in the skill, so that it only comes back for reviews. Those lead to mastery. */
export const isInReview = ({ reviewAt }: Standing): boolean => reviewAt !== null;

function standingAfter(before: Standing, { at, after }: SkillAnswer): Standing {
  const answered = { ...before, streak: after.rightInARow, answeredAt: at };
  if (!isOnTrack(after)) return { ...answered, reviewAt: null, reviews: 0 };
  // Cramming doesn't lengthen the gap: only a review that was due does.
  if (before.reviewAt !== null && at < before.reviewAt) return answered;
  const reviews = isInReview(before) ? before.reviews + 1 : 0;
  const days = reviewDays[Math.min(reviews, reviewDays.length - 1)] ?? 1;
  return { ...answered, reviews, reviewAt: at + days * dayMs, wasOnTrack: true };
}

/** The standing in each skill that has answers. `answers` are oldest first. */
export function standingsOf(answers: Iterable<SkillAnswer>): Map<string, Standing> {
  const standings = new Map<string, Standing>();
  for (const answer of answers)
    standings.set(answer.skillId, standingAfter(standings.get(answer.skillId) ?? untouched, answer));
  return standings;
}
