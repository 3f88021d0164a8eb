/**
 * The answer keys of a quiz that students took can stay hidden until another quiz, which no one has started, is over. Teaching
 * assistants can't shorten that wait.
 */

import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { changeGuards } from "#kernel/access/guards.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { isDuplicate, isOtherSitting } from "#slices/activities/api.ts";
import { loadAssigned, manages, permittedCourses, teaches } from "#slices/courses/api.ts";
import type { QuizzesTables } from "../tables.ts";
import { anyAttempt } from "./changes.ts";
import { quizzesIn } from "./quizzes.ts";
import { areKeysReleased, overWithRepeats } from "./review.ts";

export const heldKeysGuard = changeGuards(async (permission, question, { leavesWorkAlone }) => {
  if (question.actor.kind !== "person" || leavesWorkAlone) return [];
  const courseIds = await permittedCourses(
    permission,
    question,
    (access) => teaches(access) && !manages(access),
  );
  return gather(courseIds, (courseId) => watchKeys(question, courseId));
});

/** Returns a check for each quiz whose keys wait for another sitting. */
async function watchKeys(looking: Looking & { readonly now: number }, courseId: string) {
  const db = tablesOf<QuizzesTables>(looking.database);
  const quizzes = (await quizzesIn(db, [courseId])).filter(({ graded }) => graded);
  const assigned = await loadAssigned(db, [courseId]);
  // A draft duplicate for the same students is usually next week's quiz, which assistants may prepare.
  const sittings = quizzes.filter(
    (quiz) =>
      quiz.published ||
      !quizzes.some(
        (earlier) =>
          earlier.id < quiz.id && isDuplicate(earlier, quiz) && !isOtherSitting(assigned, earlier, quiz),
      ),
  );
  return gather(quizzes, async (quiz) => {
    const among = new Set(
      sittings.flatMap((other) => (isOtherSitting(assigned, quiz, other) ? other.id : [])),
    );
    if (among.size === 0) return [];
    if (areKeysReleased(quiz) || !(await anyAttempt(db, quiz.id).executeTakeFirst())) return [];
    const { at, last } = await overWithRepeats(looking, quiz, among);
    if (at <= looking.now || last?.id === quiz.id) return [];
    async function check() {
      if ((await overWithRepeats(looking, quiz, among)).at < at)
        throw new Refusal(
          "forbidden",
          `Students would see the correct answers to “${quiz.title}” sooner, so only an instructor can do this.`,
        );
    }
    return [check];
  });
}
