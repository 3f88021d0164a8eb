/** Collects work, reading, grades, questions and news from the slices that contribute them. */

import { activityPlaces } from "#contributions/contents.ts";
import { gradebookFacts, type TotalsQuestion } from "#contributions/gradebook.ts";
import { type GraderQuestion, gradedWork, type NewGradesQuestion } from "#contributions/grades.ts";
import { liveNow } from "#contributions/live-now.ts";
import type { AttendedCourse } from "#contributions/membership.ts";
import { type NewsQuestion, news, unansweredQuestions } from "#contributions/news.ts";
import {
  courseReading,
  type ReaderQuestion,
  type StartedQuestion,
  type StudentReading,
} from "#contributions/reading.ts";
import { type ClassQuestion, dueWork, type PersonQuestion, type StudentWork } from "#contributions/work.ts";
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { dueWorkOf, isLimited, onlyAssigned, visibleStudents } from "#slices/courses/api.ts";

export interface Sources {
  readonly db: Database;
  readonly slices: Contributors;
}

export type Work = Awaited<ReturnType<typeof workOfPerson>>[number];

/** A student's work of all kinds. */
export function workOfPerson({ db, slices }: Sources, question: PersonQuestion) {
  return dueWorkOf({ database: db, slices }, question);
}

/** The work of a class that counts as progress. `of` has a student's figures, one entry for each kind. */
export async function workOfClass({ db, slices }: Sources, question: ClassQuestion) {
  const kinds = await gather(dueWork.of(slices), async ({ progress }) =>
    progress === undefined ? [] : [await progress(db, question)],
  );
  return {
    unnamed: kinds.reduce((sum, { unnamed }) => sum + unnamed, 0),
    of: (studentId: string): StudentWork[] => kinds.flatMap(({ students }) => students.get(studentId) ?? []),
  };
}

/** Where activities are in the contents of a course, by id. */
export async function positionsIn({ db, slices }: Sources, courseId: string) {
  return new Map(await gather(activityPlaces.of(slices), ({ positions }) => positions(db, courseId)));
}

/** What a student has to read in a course, of all kinds. */
export async function readingOfStudent({ db, slices }: Sources, question: ReaderQuestion) {
  return gather(courseReading.of(slices), async ({ about, ofStudent }) =>
    (await ofStudent(db, question)).map((reading) => ({
      ...reading,
      kind: about.kind,
      path: about.path({ courseId: question.courseId, id: reading.id }),
    })),
  );
}

/** What a class has read. `of` has a student's figures, one entry for each kind. */
export async function readingOfClass({ db, slices }: Sources, question: Omit<ClassQuestion, "excused">) {
  const kinds = await gather(courseReading.of(slices), async ({ ofClass }) => [await ofClass(db, question)]);
  return {
    of: (studentId: string): StudentReading[] => kinds.flatMap((students) => students.get(studentId) ?? []),
  };
}

/** What a student has started to read, latest first. */
export async function startedReading({ db, slices }: Sources, question: StartedQuestion) {
  if (question.courseIds.length === 0) return [];
  const all = await gather(courseReading.of(slices), ({ started }) => started(db, question));
  return all.sort((one, other) => other.openedAt - one.openedAt).slice(0, question.limit);
}

/** What there is to answer in the courses that someone teaches, longest waiting first. */
export async function waitingQuestions({ db, slices }: Sources, taught: readonly string[], limit: number) {
  if (taught.length === 0) return [];
  const all = await gather(unansweredQuestions.of(slices), (waiting) => waiting(db, taught, limit));
  return all.sort((one, other) => one.waitingSince - other.waitingSince).slice(0, limit);
}

/** What there is to grade or release, longest waiting first. */
export async function waitingWork(
  { db, slices }: Sources,
  courses: readonly AttendedCourse[],
  limit: number,
) {
  const taught = courses
    .filter(({ teaches, access }) => teaches && !isLimited(access))
    .map(({ courseId }) => courseId);
  const managed = courses.filter(({ manages }) => manages).map(({ courseId }) => courseId);
  const questions: GraderQuestion[] = taught.length === 0 ? [] : [{ taught, managed, limit }];
  for (const course of courses.filter(({ access }) => isLimited(access)))
    questions.push({
      taught: [course.courseId],
      managed: [],
      among: await visibleStudents(db, course),
      limit,
    });
  const all = await gather(questions, async (question) =>
    gather(gradedWork.of(slices), async ({ about, waiting, gradingPath }) =>
      ((await waiting?.(db, question)) ?? []).map((work) => ({
        ...work,
        kind: about.kind,
        path: gradingPath(work),
      })),
    ),
  );
  return all.sort((one, other) => one.waitingSince - other.waitingSince).slice(0, limit);
}

/** A student's new grades, latest first, without columns that students can't see. Includes anonymous work. */
export async function newGrades({ db, slices }: Sources, question: NewGradesQuestion) {
  if (question.courseIds.length === 0) return [];
  const hidden = new Set(
    await gather(gradebookFacts.of(slices), ({ hiddenColumns }) => hiddenColumns(db, question.courseIds)),
  );
  const all = await gather(gradedWork.of(slices), async ({ about, released }) =>
    ((await released?.(db, question)) ?? []).map((grade) => ({
      ...grade,
      kind: "grade",
      path: about.path(grade),
    })),
  );
  return all
    .filter(({ id }) => !hidden.has(id))
    .sort((one, other) => other.at - one.at)
    .slice(0, question.limit);
}

/** Who is excused from what, by `gradeKey`: everyone in the course, or one student. */
export async function excusedIn({ db, slices }: Sources, courseId: string, studentId?: string) {
  return new Set(await gather(gradebookFacts.of(slices), ({ excused }) => excused(db, courseId, studentId)));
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
