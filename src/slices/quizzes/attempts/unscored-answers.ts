/**
 * Saving an answer never waits for the pool that scores mathematics, so a busy pool can't cost a student their answer.
 * It's scored when it's checked or submitted. A job does what is left, and until then the attempt has no grade.
 */

import { once } from "node:events";
import { z } from "zod";
import type { Steps } from "#kernel/declare/step.ts";
import { scoreInPool, variantOf } from "#slices/question-bank/api.ts";
import { rescoreAnswers } from "../results/rescore.ts";
import { job, type QuizAnswersTable, type QuizzesTables } from "../tables.ts";
import { answersOf, contentOf } from "./attempts.ts";
import { keyScoresOf, type NewScores } from "./key-scores.ts";

type Read = Steps<QuizzesTables>["read"];

/** After this, submitting leaves the other answers to the job. */
const submitMsMax = 8_000;

/** Whether its saved response still has to be scored. */
export const isUnscored = (answer: QuizAnswersTable): boolean => answer.key_scores?.isUnscored === true;

/** Scores the saved response. Null if it has a score. */
export async function scoreSaved(read: Read, answer: QuizAnswersTable): Promise<NewScores["columns"] | null> {
  const { isUnscored: isNeeded, ...scores } = keyScoresOf(answer);
  if (!isNeeded) return null;
  const variant = variantOf(await read((db) => contentOf(db, answer)), answer.seed);
  return { key_scores: { ...scores, saved: await scoreInPool(variant, answer.response) } };
}

/** Scores as many answers as it can in a few seconds. */
export async function scoreBeforeSubmitting(read: Read, attemptId: string): Promise<NewScores[]> {
  const timeUp = once(AbortSignal.timeout(submitMsMax), "abort").then(() => null);
  const scores: NewScores[] = [];
  for (const answer of (await read((db) => answersOf(db, attemptId))).filter(isUnscored)) {
    // No failure may keep a student from submitting. The job tries again, and reports it.
    const columns = await Promise.race([scoreSaved(read, answer).catch(() => null), timeUp]);
    if (columns === null) break;
    scores.push({ answer, columns });
  }
  return scores;
}

/** If it fails for good, the answers stay in the grading queue. */
export const scoreAttemptJob = job({
  name: "quizzes.scoreAttempt",
  title: "Score a quiz attempt",
  lane: { name: "scoring", runningMax: 2 },
  inputSchema: z.object({ attemptId: z.string() }),
  async run({ input: { attemptId }, read, write }) {
    const answers = (await read((db) => answersOf(db, attemptId))).filter(isUnscored);
    await rescoreAnswers({ read, write }, answers, (answer) => scoreSaved(read, answer));
    return { answers: answers.length };
  },
});
