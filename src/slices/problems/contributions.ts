/** How problems take part in mastery, in the tutor and in the life of a course. */

import { learningEvidence } from "#contributions/evidence.ts";
import { lastActive } from "#contributions/last-active.ts";
import { practiceProblems } from "#contributions/practice.ts";
import { tablesOf } from "#engines/store/port.ts";
import { evenInView } from "#kernel/access/private-tables.ts";
import { gather } from "#kernel/contributions/point.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { on } from "#kernel/declare/event.ts";
import { closedAmong, loadCourseAccess, takesPart } from "#slices/courses/api.ts";
import { problemPartFinished, problemsChanged } from "./events.ts";
import { sheetFiles } from "./sheets/files.ts";
import {
  losesCover,
  portableProblems,
  portableSheetFiles,
  portableSheets,
} from "./sheets/portable-sheets.ts";
import type { ProblemSheetsTable, ProblemsTables } from "./tables.ts";
import { searchedText } from "./work/find-slide.ts";
import { confirmedProblems, openProblems } from "./work/open-problems.ts";
import { withNoticed } from "./work/withheld.ts";

/** Each finished part is one answer. A problem belongs to the skill of the slide that teaches it. */
export const problemEvidence = learningEvidence({
  kind: "problem",
  async ofStudents(database, { courseIds, studentIds }) {
    const attempts = await tablesOf<ProblemsTables>(evenInView(database))
      .selectFrom("problem_attempts")
      .selectAll()
      .where("course_id", "in", courseIds)
      .where("person_id", "in", studentIds)
      .where("is_evidence", "=", true)
      .execute();
    return attempts.flatMap(
      ({ course_id: courseId, person_id: studentId, problem_id: taskId, number, parts }) =>
        parts.flatMap(({ partId, credit, isSelfRated, finishedAt: at }) =>
          at === null
            ? []
            : {
                courseId,
                studentId,
                id: `${taskId}/${number}/${partId}`,
                taskId,
                at,
                credit,
                isSelfRated,
                shownFrom: 0,
              },
        ),
    );
  },
  changes: [on([problemPartFinished], ({ courseId, studentId }) => ({ courseId, studentIds: [studentId] }))],
  criteria: {
    async inCourse(database, courseId) {
      const problems = await confirmedProblems(database, courseId);
      const sources = await sheetFiles.list(tablesOf<ProblemsTables>(database), {
        course_id: courseId,
        name: "source",
      });
      const sheetHashes = sources.map(({ sha256 }) => sha256);
      return problems.map(({ id, label, text, sheet }) => ({
        id,
        activityId: "",
        title: `${sheet.title}, ${label}`,
        description: text,
        lookup: { moduleId: sheet.module_id, question: searchedText(text), sheetHashes },
      }));
    },
    changedBy: [problemsChanged],
  },
});

/** Instructors only learn when a student last worked on some problem, not on which or how it went. */
export const lastSolved = lastActive({
  kinds: ["problem"],
  async read(database, courseId) {
    const rows = await tablesOf<ProblemsTables>(evenInView(database))
      .selectFrom("problem_attempts")
      .select(({ fn }) => ["person_id", fn.max("updated_at").as("at")])
      .where("course_id", "=", courseId)
      .groupBy("person_id")
      .execute();
    return new Map(rows.map((row) => [row.person_id, Number(row.at)]));
  },
});

/**
 * The problems that the tutor may offer. An export of old answers calls this too, without a course's policy and guards, so it
 * checks course access and closed-book work itself.
 */
export const problemsForTutor = practiceProblems({
  async openTo(asking, courseId) {
    const access = await loadCourseAccess(asking.database, asking.actor, courseId);
    if (!takesPart(access) || (await closedAmong(asking, [{ courseId }], { isSearch: true })).length > 0)
      return [];
    const problems = await openProblems(asking, courseId);
    return problems.map(({ id, sheet, label, text }) => ({ id, sheetTitle: sheet.title, label, text }));
  },
  path: ({ courseId, id }) => `/courses/${courseId}/practice/problems/${id}`,
});

const part = coursePartFor<ProblemsTables>();

/** A sheet that is being read or cut is copied as a draft. */
const sheets = part({
  choice: "practice",
  rowsEach: 1,
  async read({ db, courseId, slices }): Promise<(ProblemSheetsTable & { askedIn?: string[] })[]> {
    const rows = await db
      .selectFrom("problem_sheets")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("removed_at", "is", null)
      .orderBy("id")
      .execute();
    if (slices === undefined || rows.length === 0) return rows;
    return withNoticed({ database: db, slices }, courseId, rows, await confirmedProblems(db, courseId));
  },
  idOf: (row) => row.id,
  portable: portableSheets,
  async write({ tx, courseId, by, now, newIdOf, newIdIfCopied }, rows) {
    for (const { askedIn = [], ...row } of rows) {
      const isLeftOut = askedIn.some((id) => newIdIfCopied(id) === null);
      // If graded work that asks these problems wasn't copied, the sheet gets an empty material id. As with a missing material,
      // its problems then stay hidden until an instructor releases them.
      const sourceIds = isLeftOut ? [...(row.material_ids ?? []), ""] : row.material_ids;
      const own = {
        id: newIdOf(row.id),
        course_id: courseId,
        module_id: newIdIfCopied(row.module_id) ?? "",
        activity_id: newIdIfCopied(row.activity_id),
        material_ids: sourceIds?.map((id) => newIdIfCopied(id) ?? "") ?? null,
        is_released: false,
        last_mark_id: 0,
      };
      const state = row.job_token === null && !losesCover(row, newIdIfCopied) ? row.state : "draft";
      await tx
        .insertInto("problem_sheets")
        .values({ ...row, ...own, state, job_token: null, updated_by: by, updated_at: now })
        .execute();
    }
  },
});

const files = part({
  choice: "practice",
  rowsEach: 3,
  read: ({ db, courseId }) => sheetFiles.list(db, { course_id: courseId }),
  idOf: () => null,
  portable: portableSheetFiles,
  async write(step, rows) {
    for (const row of rows) {
      const sheetId = step.newIdIfCopied(row.sheet_id);
      if (sheetId !== null)
        await sheetFiles.insert(step, { ...row, course_id: step.courseId, sheet_id: sheetId });
    }
  },
});

const problems = part({
  choice: "practice",
  rowsEach: 4,
  read: ({ db, courseId }) =>
    db
      .selectFrom("problems")
      .innerJoin("problem_sheets", "problem_sheets.id", "problems.sheet_id")
      .selectAll("problems")
      .select(["problem_sheets.module_id", "problem_sheets.activity_id"])
      .where("problems.course_id", "=", courseId)
      .orderBy("problems.id")
      .execute(),
  idOf: (row) => row.id,
  portable: portableProblems,
  async write({ tx, courseId, newIdOf, newIdIfCopied }, rows) {
    for (const { module_id, activity_id, ...row } of rows) {
      const sheetId = newIdIfCopied(row.sheet_id);
      if (sheetId !== null && !losesCover({ module_id, activity_id }, newIdIfCopied))
        await tx
          .insertInto("problems")
          .values({ ...row, id: newIdOf(row.id), course_id: courseId, sheet_id: sheetId })
          .execute();
    }
  },
});

/** A copy of a course keeps its sheets as they were confirmed. What students did is never copied. */
export const problemsLife = courseLifeFor<ProblemsTables>()({
  parts: [sheets, files, problems],
  purge: async (step, courseId) => (await sheetFiles.drop(step, { course_id: courseId })) > 0,
  async bytes(db, courseIds) {
    const sizes = await gather(courseIds, async (id) => [
      [id, { taught: await sheetFiles.sumBytes(db, { course_id: id }), submitted: 0 }] as const,
    ]);
    return new Map(sizes);
  },
});
