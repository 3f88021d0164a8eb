/** Chooses the skills of a round, each with its reason. Pure, so that `eval/path.ts` runs the same code. */
import { hasCome, type Time } from "#base/time.ts";
import { rightInARowToMoveOn } from "#slices/skills/api.ts";
import { isInReview, type Standing, untouched } from "./standing.ts";

/** Why a question is asked. `retry` repeats one that was missed in the same round, and `missed` follows a mistake in a quiz or game. */
export const questionReasons = [
  "pinned",
  "new",
  "continue",
  "review",
  "extra",
  "outline",
  "chosen",
  "placement",
  "test_out",
  "retry",
  "missed",
] as const;
export type QuestionReason = (typeof questionReasons)[number];

export const roundLength = 5;
/** So many skills are worked on at a time. Mixing them helps students remember (Rohrer and Taylor, 2007). */
const activeSkillsMax = 5;
const perSkillMax = 3;
const placementSkillsMax = 5;
const testOutLength = 3;

export interface PlannedSkill {
  readonly id: string;
  readonly prerequisiteIds: readonly string[];
  /** How many different questions the student can be asked. At least 1. */
  readonly questionCount: number;
  readonly isPinned: boolean;
}

export interface Learner {
  /** In the order of the outline. */
  readonly skills: readonly PlannedSkill[];
  readonly standings: ReadonlyMap<string, Standing>;
  /** The skills of mistakes in quizzes and games that wait for practice, the latest first. */
  readonly missedSkillIds?: readonly string[];
  readonly now: Time;
}

export interface Slot {
  readonly skillId: string;
  readonly reason: QuestionReason;
}

const repeated = (skill: PlannedSkill, count: number, reason: QuestionReason): Slot[] =>
  Array.from({ length: Math.min(count, skill.questionCount) }, () => ({ skillId: skill.id, reason }));

/** The skills to work on: pinned ones, then the first of the outline that aren't on track and whose prerequisites are. */
export function activeSkills({ skills, standings }: Learner): PlannedSkill[] {
  const known = new Set(skills.map(({ id }) => id));
  // A prerequisite without questions can't be practiced here, so it holds nothing back.
  const isMet = (id: string) => !known.has(id) || standings.get(id)?.wasOnTrack === true;
  const open = skills.filter(({ id }) => !isInReview(standings.get(id) ?? untouched));
  const ready = open.filter(({ isPinned, prerequisiteIds }) => !isPinned && prerequisiteIds.every(isMet));
  return [...open.filter(({ isPinned }) => isPinned), ...ready].slice(0, activeSkillsMax);
}

/** A personal round: what is pinned, what was missed, the active skills that have waited longest, and one review. It's only empty without skills. */
export function planRound(learner: Learner): Slot[] {
  const { skills, standings, missedSkillIds = [], now } = learner;
  const standing = ({ id }: PlannedSkill) => standings.get(id) ?? untouched;
  const longestWaiting = (some: readonly PlannedSkill[]) =>
    some.toSorted(
      (one, other) =>
        Number(other.isPinned) - Number(one.isPinned) ||
        standing(one).answeredAt - standing(other).answeredAt,
    );
  const reviewAt = (skill: PlannedSkill) => standing(skill).reviewAt ?? Infinity;
  const missed = missedSkillIds.flatMap((id) => skills.find((skill) => skill.id === id) ?? []);
  const usual = longestWaiting(activeSkills(learner));
  // A missed skill doesn't wait for its prerequisites, because the class has already reached it.
  const active = [...new Set([...usual.filter(({ isPinned }) => isPinned), ...missed, ...usual])];
  const learning = active.flatMap((skill) => {
    if (missed.includes(skill))
      return repeated(skill, rightInARowToMoveOn, skill.isPinned ? "pinned" : "missed");
    const { streak, answeredAt } = standing(skill);
    const reason = answeredAt > 0 ? "continue" : "new";
    return repeated(skill, Math.max(1, rightInARowToMoveOn - streak), skill.isPinned ? "pinned" : reason);
  });
  const reviews = skills
    .filter((skill) => hasCome(reviewAt(skill), now) && !missed.includes(skill))
    .toSorted(
      (one, other) => Number(other.isPinned) - Number(one.isPinned) || reviewAt(one) - reviewAt(other),
    )
    .flatMap((skill) => repeated(skill, 1, skill.isPinned ? "pinned" : "review"));
  // Reviews take a fifth of a round, and more only if there is nothing else to learn.
  const kept = roundLength - Math.min(1, reviews.length);
  const slots = [...learning.slice(0, kept), ...reviews].slice(0, roundLength);
  // Rounds never run out: what is active comes once more, then what has waited longest.
  const spare = [...active, ...longestWaiting(skills.filter((skill) => isInReview(standing(skill))))];
  for (let pass = 0; pass < perSkillMax; pass++)
    for (const skill of spare) {
      const count = slots.filter(({ skillId }) => skillId === skill.id).length;
      if (slots.length < roundLength && count < Math.min(perSkillMax, skill.questionCount))
        slots.push({ skillId: skill.id, reason: "extra" });
    }
  return slots;
}

/** Without personalization: a pinned skill, then the outline, from the skill after the one that was asked last. */
export function planOutlineRound(skills: readonly PlannedSkill[], lastSkillId: string | null): Slot[] {
  const next = skills.findIndex(({ id }) => id === lastSkillId) + 1;
  const rotated = [...skills.slice(next), ...skills.slice(0, next)];
  // Only one pinned skill goes first. The others keep their place in the outline, or rounds would fill with pins and never move on.
  const pinned = rotated.filter(({ isPinned }) => isPinned).slice(0, 1);
  return [...new Set([...pinned, ...rotated])]
    .flatMap((skill) => repeated(skill, rightInARowToMoveOn, pinned.includes(skill) ? "pinned" : "outline"))
    .slice(0, roundLength);
}

/** A round on one skill that the student has chosen. */
export const planSkillRound = (skill: PlannedSkill): Slot[] => repeated(skill, roundLength, "chosen");

/** Whether a skill has enough different questions to move on from it in one round. */
export const canTestOut = ({ questionCount }: PlannedSkill): boolean => questionCount >= rightInARowToMoveOn;

/** All answers must be correct, so the round ends at the first that isn't. */
export const planTestOut = (skill: PlannedSkill): Slot[] =>
  canTestOut(skill) ? repeated(skill, testOutLength, "test_out") : [];

/** Skills from all over the outline, with enough questions to skip each. After a mistake, the rest of a skill is skipped. */
export function planPlacement(skills: readonly PlannedSkill[]): Slot[] {
  const testable = skills.filter(canTestOut);
  const count = Math.min(placementSkillsMax, testable.length);
  return Array.from({ length: count }, (_, at) => testable[Math.floor((at * testable.length) / count)] ?? [])
    .flat()
    .flatMap((skill) => repeated(skill, rightInARowToMoveOn, "placement"));
}

/** Placement is for students who haven't answered anything yet, in a course with something to skip. */
export const offersPlacement = ({ skills, standings }: Learner): boolean =>
  standings.size === 0 && skills.filter(canTestOut).length > 1;
