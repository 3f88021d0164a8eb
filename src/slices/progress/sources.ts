/** Collects reading, totals, questions and news from the slices that contribute them. */

import { gradebookFacts, type TotalsQuestion } from "#contributions/gradebook.ts";
import { liveNow } from "#contributions/live-now.ts";
import type { AttendedCourse, ClassQuestion } from "#contributions/membership.ts";
import { type NewsQuestion, news, unansweredQuestions } from "#contributions/news.ts";
import { waitingCards } from "#contributions/practice.ts";
import {
  courseReading,
  type ReaderQuestion,
  type StartedQuestion,
  type StudentReading,
} from "#contributions/reading.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { onlyAssigned } from "#slices/courses/api.ts";

export interface Sources {
  readonly db: Database;
  readonly slices: Contributors;
}

/** What a student has to read in a course, of all kinds. */
export async function readingOfStudent({ db, slices }: Sources, question: Omit<ReaderQuestion, "slices">) {
  return gather(courseReading.of(slices), async ({ about, ofStudent }) =>
    (await ofStudent(db, { ...question, slices })).map((reading) => ({
      ...reading,
      kind: about.kind,
      path: about.path({ courseId: question.courseId, id: reading.id }),
    })),
  );
}

/** What a class has read. `of` has a student's figures, one entry for each kind. */
export async function readingOfClass({ db, slices }: Sources, question: ClassQuestion) {
  const kinds = await gather(courseReading.of(slices), async ({ ofClass }) => [await ofClass(db, question)]);
  return {
    of: (studentId: string): StudentReading[] => kinds.flatMap((students) => students.get(studentId) ?? []),
  };
}

/** What a student has started to read, latest first. */
export async function startedReading({ db, slices }: Sources, question: Omit<StartedQuestion, "slices">) {
  if (question.courseIds.length === 0) return [];
  const all = await gather(courseReading.of(slices), ({ started }) => started(db, { ...question, slices }));
  return all.sort((one, other) => other.openedAt - one.openedAt).slice(0, question.limit);
}

/** What there is to answer in the courses that someone teaches, longest waiting first. */
export async function waitingQuestions({ db, slices }: Sources, taught: readonly string[], limit: number) {
  if (taught.length === 0) return [];
  const all = await gather(unansweredQuestions.of(slices), (waiting) => waiting(db, taught, limit));
  return all.sort((one, other) => one.waitingSince - other.waitingSince).slice(0, limit);
}

/** How many flashcards wait in each of the courses that someone teaches. */
export async function cardsToReview({ db, slices }: Sources, taught: readonly string[]) {
  return taught.length === 0 ? [] : gather(waitingCards.of(slices), (count) => count(db, taught));
}

/** Each student's total and grades. */
export async function totalsOf({ db, slices }: Sources, question: Omit<TotalsQuestion, "slices">) {
  return new Map(
    await gather(gradebookFacts.of(slices), ({ totals }) => totals(db, { ...question, slices })),
  );
}

/** What someone with these courses can join right now. */
export async function liveThings({ db, slices }: Sources, actor: Actor, courses: readonly AttendedCourse[]) {
  if (courses.length === 0) return [];
  return gather(liveNow.of(slices), async ({ about, inCourses }) =>
    (await onlyAssigned({ database: db, actor }, await inCourses(db, courses))).map((thing) => ({
      ...thing,
      path: about.path(thing),
    })),
  );
}

/** Everything else that is new for a student. */
export async function newThings(slices: Contributors, question: NewsQuestion) {
  if (question.courses.length === 0) return [];
  return gather(news.of(slices), async ({ kind, about, since }) =>
    (await onlyAssigned(question, await since(question))).map((thing) => ({
      ...thing,
      kind,
      path: about.path(thing),
    })),
  );
}
