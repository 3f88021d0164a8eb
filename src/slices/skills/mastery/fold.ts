/** Mastery is a pure fold over a student's evidence. What its numbers and levels mean is decided here. */

import { hourMs } from "#base/time-units.ts";
import { isRight } from "../model/counters.ts";
import type { Difficulties } from "../model/difficulty.ts";
import { Learner } from "../model/learner.ts";
import { chanceOf, type Weights } from "../model/weights.ts";

export const masteryLevels = ["not_started", "learning", "needs_practice", "mastered"] as const;
export type MasteryLevel = (typeof masteryLevels)[number];

/** With fewer answers, a skill is never called weak, and pages show no percentage. */
export const answersToTell = 3;
/** Below this chance of a right answer, a skill is weak. */
const weakBelow = 0.6;
/** This many right answers in a row are enough for one sitting: the path moves on, and brings the skill back on another day. */
export const rightInARowToMoveOn = 2;
/** Someone who guesses among three options gets this many right once in 81 tries. */
const rightInARowToMaster = 4;
/** People overrate themselves. So such an answer counts half toward mastery, and raises the estimate less. */
const selfRated = { weight: 0.5, credit: 0.75 };

/** Answers this far apart belong to different sittings. */
const breakMsMin = 4 * hourMs;

/** A student in one skill. */
export interface SkillMastery {
  readonly level: MasteryLevel;
  /** The chance of a right answer, from 0 to 1, as of the last answer in this skill. Null without answers. */
  readonly chance: number | null;
  readonly answers: number;
  readonly right: number;
  readonly rightInARow: number;
  /** The last evidence, including reading, in milliseconds UTC. Null if there is none. */
  readonly lastAt: number | null;
  /** Since when it has been mastered without a wrong answer. Null if it isn't. */
  readonly masteredAt: number | null;
}

export const notStarted: SkillMastery = {
  level: "not_started",
  chance: null,
  answers: 0,
  right: 0,
  rightInARow: 0,
  lastAt: null,
  masteredAt: null,
};

export interface MasteryModel {
  readonly weights: Weights;
  readonly difficulties: Difficulties;
}

interface Observation {
  readonly skillId: string;
  readonly at: number;
  readonly credit: number | null;
  readonly isSelfRated?: boolean;
}

export interface FoldedMastery {
  /** Only the skills with evidence. */
  readonly skills: ReadonlyMap<string, SkillMastery>;
  /** The chance that the student's very next answer in this skill is right. Also for skills without answers. */
  forecast(skillId: string): number;
}

/** Folds evidence, oldest first. `onStep` gets the skill's mastery after each observation, to explain the result. */
export function foldMastery<Observed extends Observation>(
  { weights, difficulties }: MasteryModel,
  evidence: Iterable<Observed>,
  onStep?: (observation: Observed, after: SkillMastery) => void,
): FoldedMastery {
  const learner = new Learner(difficulties);
  const skills = new Map<string, SkillMastery>();
  const streaks = new Map<string, Streak>();
  const forecast = (skillId: string, afterBreak: boolean) =>
    chanceOf(weights, { features: learner.features(skillId, afterBreak), key: skillId });
  for (const observation of evidence) {
    const { skillId, at, credit, isSelfRated } = observation;
    const before = skills.get(skillId) ?? notStarted;
    if (credit !== null) {
      learner.answer(skillId, isSelfRated ? credit * selfRated.credit : credit);
      if (isRight(credit))
        streaks.set(skillId, extended(streaks.get(skillId), at, isSelfRated ? selfRated.weight : 1));
      else streaks.delete(skillId);
    }
    const { spansBreak = false, weight = 0 } = streaks.get(skillId) ?? {};
    const isProven = spansBreak && weight >= rightInARowToMaster;
    const after =
      credit === null
        ? afterReading(before, at)
        : afterAnswer(before, { at, credit, isProven, estimate: forecast(skillId, true) });
    skills.set(skillId, after);
    onStep?.(observation, after);
  }
  return { skills, forecast: (skillId) => forecast(skillId, false) };
}

/** The right answers in a skill since the last wrong one. */
interface Streak {
  readonly lastAt: number;
  readonly weight: number;
  /** Whether they come from more than one sitting. */
  readonly spansBreak: boolean;
}

function extended(streak: Streak | undefined, at: number, weight: number): Streak {
  return {
    lastAt: at,
    weight: (streak?.weight ?? 0) + weight,
    spansBreak: streak !== undefined && (streak.spansBreak || at - streak.lastAt >= breakMsMin),
  };
}

/** Whether the student does well enough in a skill to move on. All mastered skills are on track. */
export function isOnTrack({ chance, rightInARow }: Pick<SkillMastery, "chance" | "rightInARow">): boolean {
  return (chance ?? 0) >= weakBelow && rightInARow >= rightInARowToMoveOn;
}

/** Reading starts a skill, but proves nothing. */
function afterReading(before: SkillMastery, at: number): SkillMastery {
  return { ...before, level: before.level === "not_started" ? "learning" : before.level, lastAt: at };
}

function afterAnswer(
  before: SkillMastery,
  {
    at,
    credit,
    estimate,
    isProven,
  }: Readonly<{ at: number; credit: number; estimate: number; isProven: boolean }>,
): SkillMastery {
  const wasRight = isRight(credit);
  // Other skills may have moved the estimate since. Still, a right answer must never lower it, nor a wrong one raise it.
  const chance = (wasRight ? Math.max : Math.min)(estimate, before.chance ?? estimate);
  const counts = {
    answers: before.answers + 1,
    right: before.right + Number(wasRight),
    rightInARow: wasRight ? before.rightInARow + 1 : 0,
  };
  const level = levelOf(chance, counts, isProven);
  return {
    ...counts,
    level,
    chance,
    lastAt: at,
    masteredAt: level === "mastered" ? (before.masteredAt ?? at) : null,
  };
}

/** One slip never makes a skill weak. */
function levelOf(
  chance: number,
  { answers, right }: Pick<SkillMastery, "answers" | "right">,
  isProven: boolean,
) {
  if (chance >= weakBelow) return isProven ? "mastered" : "learning";
  return answers >= answersToTell && answers - right > 1 ? "needs_practice" : "learning";
}
