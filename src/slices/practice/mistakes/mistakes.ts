/** A student's wrong answers in quizzes and games. They come from evidence, so only those count that the student may know of. */

import { z } from "zod";
import { hasCome, type Time } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import type { SourcedEvidence, StudentMastery } from "#slices/skills/api.ts";
import type { Learner, Slot } from "../rounds/plan-round.ts";

/** The kinds of evidence that ask questions of the bank outside practice. */
export const askingKinds: readonly string[] = ["quiz", "game"];
/** After this time, a mistake no longer decides what a round begins with. */
const waitingMsMax = 14 * dayMs;

export interface Mistake {
  readonly answer: SourcedEvidence;
  /** Undefined if its question belongs to no skill that the student can see. */
  readonly skillId: string | undefined;
  /** Whether it's recent, and the student has since neither practiced its skill nor got its question right. */
  readonly isWaiting: boolean;
}

/** A partly correct answer leaves something to learn too. */
export const isMissed = ({ credit }: SourcedEvidence): boolean => credit !== null && credit < 1;

/** The latest first. */
export function mistakesIn({ shown, evidence }: StudentMastery, now: Time): Mistake[] {
  const skillOfTask = new Map(evidence.map(({ taskId, skillId }) => [taskId, skillId]));
  /** The ids of the tasks that the student has since answered correctly, and of the skills that they have since practiced. */
  const settled = new Set<string>();
  const mistakes: Mistake[] = [];
  for (const answer of shown.toReversed()) {
    const { kind, taskId, at, shownFrom } = answer;
    const skillId = skillOfTask.get(taskId);
    if (kind === "practice" && skillId !== undefined) settled.add(skillId);
    if (!isMissed(answer)) settled.add(taskId);
    else if (askingKinds.includes(kind)) {
      const isRecent = !hasCome(Math.max(at, shownFrom) + waitingMsMax, now);
      mistakes.push({
        answer,
        skillId,
        isWaiting: isRecent && !settled.has(taskId) && !settled.has(skillId ?? taskId),
      });
    }
  }
  return mistakes;
}

export const MistakesPlan = z.enum(["first", "after_pinned", "no_questions", "not_personalized"]).meta({
  id: "PracticeMistakesPlan",
  description: "`first` if the next round begins with what you missed. Otherwise why it doesn't.",
});

/** What a round with these slots does about waiting mistakes. Null if there are none. */
export function planForMistakes(
  {
    mistakes,
    learner,
    isPersonalized,
  }: Readonly<{ mistakes: readonly Mistake[]; learner: Learner; isPersonalized: boolean }>,
  [first]: readonly Slot[],
): z.output<typeof MistakesPlan> | null {
  const missed = new Set(mistakes.filter(({ isWaiting }) => isWaiting).map(({ skillId }) => skillId));
  if (missed.size === 0 || first === undefined) return null;
  if (missed.has(first.skillId)) return "first";
  if (!learner.skills.some(({ id }) => missed.has(id))) return "no_questions";
  return isPersonalized ? "after_pinned" : "not_personalized";
}
