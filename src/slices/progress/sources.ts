/** Collects work, grades and news from the slices that contribute them. */
import type { Database } from "#engines/store/port.ts";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import {
  type ClassQuestion,
  dueWork,
  type GraderQuestion,
  gradeColumns,
  type NewGradesQuestion,
  type NewsQuestion,
  news,
  type PersonQuestion,
  type StudentWork,
} from "#slices/courses/api.ts";
import { hiddenColumns } from "#slices/grades/api.ts";

export interface Sources {
  readonly db: Database;
  readonly slices: Contributors;
}

export type Work = Awaited<ReturnType<typeof workOfPerson>>[number];

/** A student's work of all kinds. */
export async function workOfPerson({ db, slices }: Sources, question: PersonQuestion) {
  if (question.courseIds.length === 0) return [];
  return gather(await dueWork.ready(db, slices), async ({ about, ofPerson, progress }) =>
    (await ofPerson(db, question)).map((work) => ({
      ...work,
      kind: about.kind,
      path: about.path(work),
      isProgress: progress !== undefined,
    })),
  );
}

/** The work of a class that counts as progress. `of` has a student's figures, one entry for each kind. */
export async function workOfClass({ db, slices }: Sources, question: ClassQuestion) {
  const kinds = await gather(await dueWork.ready(db, slices), async ({ progress }) =>
    progress === undefined ? [] : [await progress(db, question)],
  );
  return {
    unnamed: kinds.reduce((sum, { unnamed }) => sum + unnamed, 0),
    of: (studentId: string): StudentWork[] => kinds.flatMap(({ students }) => students.get(studentId) ?? []),
  };
}

/** What there is to grade or release, longest waiting first. */
export async function waitingWork({ db, slices }: Sources, question: GraderQuestion) {
  if (question.taught.length === 0) return [];
  const all = await gather(await gradeColumns.ready(db, slices), async ({ about, waiting, gradingPath }) =>
    ((await waiting?.(db, question)) ?? []).map((work) => ({
      ...work,
      kind: about.kind,
      path: gradingPath(work),
    })),
  );
  return all.sort((one, other) => one.waitingSince - other.waitingSince).slice(0, question.limit);
}

/** A student's new grades, latest first, without columns that students can't see. Includes anonymous work. */
export async function newGrades({ db, slices }: Sources, question: NewGradesQuestion) {
  if (question.courseIds.length === 0) return [];
  const hidden = await hiddenColumns(db, question.courseIds);
  const all = await gather(await gradeColumns.ready(db, slices), async ({ about, released }) =>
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

/** Everything else that is new for a student. */
export async function newThings(slices: Contributors, question: NewsQuestion) {
  if (question.courses.length === 0) return [];
  return gather(await news.ready(question.database, slices), async ({ kind, about, since }) =>
    (await since(question)).map((thing) => ({ ...thing, kind, path: about.path(thing) })),
  );
}
