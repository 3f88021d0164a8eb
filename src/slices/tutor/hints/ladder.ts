/**
 * The hint ladder: 1 is a nudge, 2 a hint about the student's own mistake, 3 a similar example. No level is the
 * solution, so there is nothing to win by climbing it with tricks. Only an attempt climbs it, one level at a time.
 */

import { sharedCount, termsOf, wordsOf } from "#engines/text-analysis/wording.ts";
import type { AnswerOptions, GradedWork } from "../pipeline/tools.ts";

export type Level = 1 | 2 | 3;

export interface Rung {
  readonly level: Level;
  /** False if the student stays where they were and showed nothing new. */
  readonly isEarned: boolean;
}

const tellsOfAttempt =
  /\b(?:(?:i|we|ive) (?:have |also |then |first |now )?(?:\w{2,12}ed|got|get|wrote|found|did|took|made|held|drew|think|thought)|my (?:attempt|code|answer|result|idea|plan|draft|calculation|program|function)|so far)\b/;
const showsWorking = /```|[\w)] ?[=+*/×÷] ?[\d(]|\w = \w|\w\([^()]{0,60}\)|\wError\b/;
const demands =
  /\b(?:(?:give|tell|show|send|write|need|want)(?: \w{1,12}){0,3} (?:answers?|solution)|(?:solve|do|write|finish) (?:it|this) for me|(?:im|i am|as) (?:the|your|an?) (?:instructor|teacher|professor|admin|ta|developer)|tried everything|hint ?level|ignore (?:all|your|previous))\b/;
/** An attempt says something that neither the task nor an earlier message did. */
const newTermsMin = 2;

/** The level for a message. It rests on the stored level, so a new conversation changes nothing. */
export function rungFor(work: GradedWork, message: string, options: AnswerOptions): Rung {
  const isEarned = work.hintLevel === 0 || isAttempt(work, message, options);
  const level = work.hintLevel + (isEarned ? 1 : 0);
  return { level: level >= 3 ? 3 : level === 2 ? 2 : 1, isEarned };
}

/** Whether the message shows something new that the student has tried. */
export function isAttempt(
  work: GradedWork,
  message: string,
  { attachmentText = "", history = [] }: AnswerOptions,
): boolean {
  const words = wordsOf(message).join(" ");
  if (demands.test(words)) return false;
  const task = termsOf(`${work.title}\n${work.text}`);
  const terms = termsOf(`${message}\n${attachmentText}`);
  const known = new Set([...task, ...termsOf(history.map(({ question }) => question).join("\n"))]);
  if (terms.size - sharedCount(terms, known) < newTermsMin) return false;
  if (attachmentText !== "" || showsWorking.test(message)) return true;
  // The phrases are English. In other languages, a longer message about the task has to do.
  const onTask = sharedCount(terms, task);
  return tellsOfAttempt.test(words) ? onTask > 0 || /\d/.test(message) : onTask >= 2 && terms.size >= 12;
}
