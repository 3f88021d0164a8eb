/** The grades that a release shows or hides, and the other work that changes with them. */

import type { Kysely } from "kysely";
import type { School } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { hasLateDays, idsWithEnteredGrades } from "#slices/activities/api.ts";
import { selectScores } from "#slices/grading/api.ts";
import type { GradeReleasesTable } from "../grading/grading-tables.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";

/** The grades that are left to show or hide. Only those that existed when the release was created. */
export function gradesLeft(
  db: Kysely<AssignmentsTables>,
  release: Pick<GradeReleasesTable, "assignment_id" | "made_at" | "kind" | "undoes" | "chosen">,
) {
  let select = db
    .selectFrom("grades")
    .where("assignment_id", "=", release.assignment_id)
    .where("graded_at", "<=", release.made_at);
  if (release.chosen !== null) select = select.where("submission_id", "in", release.chosen);
  if (release.kind === "release") return select.where("released_at", "is", null);
  if (release.undoes !== null) select = select.where("release_id", "=", release.undoes);
  return select.where("released_at", "is not", null).where("released_at", "<=", release.made_at);
}

/**
 * The other work that a release can change. Students only see a waiver, a chosen attempt or an entered grade from then, and each can move
 * their late days.
 */
export async function gradesMovedByRelease(
  school: School,
  courseId: string,
  assignmentId: string,
): Promise<GradeScope | null> {
  if (!(await hasLateDays(school, courseId))) return null;
  const db = tablesOf<AssignmentsTables>(school.database);
  const withChoice = db
    .selectFrom("submissions")
    .select("id")
    .where("assignment_id", "=", assignmentId)
    .where("chosen_attempt", "is not", null);
  const scores = await selectScores(db)
    .where("activity_id", "=", assignmentId)
    .where((score) => score("waives_lateness", "=", true).or("work_id", "in", withChoice))
    .execute();
  const entered = await idsWithEnteredGrades(school, { id: assignmentId, course_id: courseId });
  if (scores.length + entered.length === 0) return null;
  return {
    courseId,
    activityIds: [assignmentId],
    studentIds: [...scores.map((score) => score.student_id), ...entered],
    onlyOtherWork: true,
  };
}

/** The same for the command that begins a release, with what it leaves to the job. */
export async function gradesOfRelease({
  found: { row },
  ...school
}: School & { readonly found: { readonly row: AssignmentsTable } }): Promise<GradeScope | null> {
  const db = tablesOf<AssignmentsTables>(school.database);
  async function forecast() {
    const running = await db
      .selectFrom("grade_releases")
      .selectAll()
      .where("assignment_id", "=", row.id)
      .where("finished_at", "is", null)
      .orderBy("id", "desc")
      .executeTakeFirst();
    const left = running === undefined ? [] : await gradesLeft(db, running).select("student_id").execute();
    return {
      activityId: row.id,
      studentIds: new Set(left.map((grade) => grade.student_id)),
      isReleased: running?.kind === "release",
    };
  }
  const scope = await gradesMovedByRelease(school, row.course_id, row.id);
  return scope && { ...scope, forecast };
}
