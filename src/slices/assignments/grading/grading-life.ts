/** Copies rubrics and grading settings with a course, never grades, and deletes everything with it. */
import { coursePartFor } from "#kernel/declare/course-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { AssignmentsTables } from "../tables.ts";
import { feedbackFiles } from "./feedback-files.ts";
import { newPseudonymKey } from "./pseudonyms.ts";

/** The current rubrics. Ids of criteria and levels are only unique within an assignment, so they can stay. */
export const rubricRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("rubrics")
      .selectAll()
      .where("course_id", "=", courseId)
      .where("state", "=", "current")
      .orderBy("assignment_id")
      .orderBy("version")
      .execute(),
  idOf: () => null,
  async write({ tx, now, courseId, by, newIdOf }, rows) {
    for (const row of rows)
      await tx
        .insertInto("rubrics")
        .values({
          ...row,
          assignment_id: newIdOf(row.assignment_id),
          course_id: courseId,
          version: 1,
          grades: 0,
          grades_done: 0,
          made_by: by,
          made_at: now,
          applied_at: now,
        })
        .execute();
  },
});

/** How assignments are graded. Graders and pseudonyms belong to the old course and aren't copied. */
export const gradingRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  rowsEach: 1,
  read: ({ db, courseId }) =>
    db
      .selectFrom("assignment_grading")
      .innerJoin("assignments", "assignments.id", "assignment_grading.assignment_id")
      .selectAll("assignment_grading")
      .select((each) => [
        "assignments.title as title",
        each
          .selectFrom("assignment_graders")
          .select(({ fn }) => fn.countAll<number>().as("graders"))
          .whereRef("assignment_graders.assignment_id", "=", "assignment_grading.assignment_id")
          .as("graders"),
      ])
      .where("assignment_grading.course_id", "=", courseId)
      .orderBy("assignment_grading.assignment_id")
      .execute(),
  idOf: () => null,
  notes: ({ title, graders }) => (Number(graders) > 0 ? [{ kind: "graders_dropped", title }] : []),
  async write({ tx, now, courseId, by, newIdOf, random }, rows) {
    for (const row of rows)
      await tx
        .insertInto("assignment_grading")
        .values({
          assignment_id: newIdOf(row.assignment_id),
          course_id: courseId,
          workflow: row.workflow,
          regrade_request_days: row.regrade_request_days,
          pseudonym_key: row.pseudonym_key === null ? null : newPseudonymKey(random),
          names_shown_at: null,
          names_shown_by: null,
          names_shown_reason: null,
          version: 1,
          updated_by: by,
          updated_at: now,
        })
        .execute();
  },
});

const rowsPurgedAtOnce = 300;

/** Deletes a limited number of rows. Returns whether there are more. */
export async function purgeGrading(
  { tx, blobs }: Step<AssignmentsTables>,
  courseId: string,
): Promise<boolean> {
  if ((await feedbackFiles.drop({ tx, blobs }, { course_id: courseId })) > 0) return true;
  for (const table of ["annotations", "regrade_requests", "grade_changes", "grade_releases"] as const) {
    const rows = await tx
      .selectFrom(table)
      .select("id")
      .where("course_id", "=", courseId)
      .limit(rowsPurgedAtOnce)
      .execute();
    if (rows.length === 0) continue;
    const ids = rows.map(({ id }) => id);
    await tx.deleteFrom(table).where("id", "in", ids).execute();
    return true;
  }
  const provisionalGrades = await tx
    .selectFrom("provisional_grades")
    .select("submission_id")
    .distinct()
    .where("course_id", "=", courseId)
    .limit(rowsPurgedAtOnce / 2)
    .execute();
  if (provisionalGrades.length > 0) {
    const ids = provisionalGrades.map((row) => row.submission_id);
    await tx.deleteFrom("provisional_grades").where("submission_id", "in", ids).execute();
    return true;
  }
  return purgeSettings(tx, courseId);
}

/** There are few rows per assignment, so a few assignments at a time are enough of a limit. */
async function purgeSettings(tx: Step<AssignmentsTables>["tx"], courseId: string): Promise<boolean> {
  const rubrics = await tx
    .selectFrom("rubrics")
    .select(["assignment_id", "version"])
    .where("course_id", "=", courseId)
    .limit(rowsPurgedAtOnce)
    .execute();
  for (const row of rubrics)
    await tx
      .deleteFrom("rubrics")
      .where("assignment_id", "=", row.assignment_id)
      .where("version", "=", row.version)
      .execute();
  if (rubrics.length > 0) return true;
  const settings = await tx
    .selectFrom("assignment_grading")
    .select("assignment_id")
    .where("course_id", "=", courseId)
    // Each can name a hundred graders.
    .limit(3)
    .execute();
  if (settings.length === 0) return false;
  const ids = settings.map((row) => row.assignment_id);
  await tx.deleteFrom("assignment_graders").where("assignment_id", "in", ids).execute();
  await tx.deleteFrom("assignment_grading").where("assignment_id", "in", ids).execute();
  return true;
}
