import type { Kysely } from "kysely";
import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import {
  activitiesIn,
  dueKey,
  loadGradeSteps,
  loadStandings,
  visibleToStudents,
  withoutDraft,
} from "#slices/activities/api.ts";
import { courseIdField, loadAssigned, loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { fromHundredths } from "#slices/grading/api.ts";
import { observesStudentInCourse } from "#slices/observers/api.ts";
import { myStateOf } from "../assignment/assignments.ts";
import { loadShownGrades } from "../grading/shown-grades.ts";
import { assignmentSubject } from "../subjects.ts";
import { type AssignmentsTables, type GradesTable, operation } from "../tables.ts";
import { workThatCounts } from "./belonging.ts";
import { ObservedWork } from "./submission-schema.ts";

type Db = Kysely<AssignmentsTables>;

/**
 * The published assignments of a course for an observer, with the student's state and released grades. Contains neither
 * drafts nor submissions. If the observer also teaches the course, anonymous assignments are left out.
 */
export const listObservedWork = operation({
  name: "assignments.listObservedWork",
  summary:
    "Lists the assignments of a student you observe, with due dates, status, and released grades and feedback.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, studentId: personField("the student"), ...pageFields }),
  output: pageOf(ObservedWork),
  policy: observesStudentInCourse,
  async handle({ input, actor, db, now, slices }) {
    const { courseId, studentId, limit } = input;
    const isStaff = teaches(await loadCourseAccess(db, personOf(actor), courseId));
    const assigned = await loadAssigned(db, [courseId], [studentId]);
    const [afterKey, afterId] =
      input.cursor === undefined ? [-Infinity, ""] : decodeCursor(input.cursor, ["integer", "text"]);
    const rows = (await visibleToStudents(db, await activitiesIn(db, [courseId], assignmentSubject.kind)))
      .filter((row) => assigned.isFor(row.id, studentId) && !(isStaff && row.hides_names))
      .filter((row) => dueKey(row.due_at) > afterKey || (dueKey(row.due_at) === afterKey && row.id > afterId))
      .sort((one, other) => dueKey(one.due_at) - dueKey(other.due_at) || (one.id < other.id ? -1 : 1));
    const page = cutPage(
      rows,
      limit,
      (row) => [dueKey(row.due_at), row.id],
      (row) => row,
    );
    const standings = await loadStandings({ database: db, slices, now }, page.items, {
      studentIds: [studentId],
      reader: "own",
    });
    const grades = await releasedGrades(db, {
      studentId,
      assignmentIds: page.items.map(({ id }) => id),
    });
    const gradeOf = await loadShownGrades({ database: db, slices, now }, [...grades.values()], "own");
    const stepsOf = await loadGradeSteps({ database: db, slices }, page.items);
    return {
      nextCursor: page.nextCursor,
      items: page.items.flatMap((row) => {
        const { id, title, points_max_hundredths } = row;
        const state = myStateOf(withoutDraft(standings({ id }, studentId)));
        if (state === null) return [];
        const { hasDraft: _, ...shown } = state;
        return [
          {
            assignmentId: id,
            title,
            pointsMax: fromHundredths(points_max_hundredths),
            ...shown,
            grade: gradeOf(grades.get(id)),
            steps: stepsOf(row, standings(row, studentId)),
          },
        ];
      }),
    };
  },
});

/** The released grade of the submission that counts for the student, by assignment. */
async function releasedGrades(
  db: Db,
  { studentId, assignmentIds }: { readonly studentId: string; readonly assignmentIds: readonly string[] },
): Promise<ReadonlyMap<string, GradesTable>> {
  const counted = await workThatCounts(db, { assignments: assignmentIds, studentIds: [studentId] });
  if (counted.size === 0) return new Map();
  const rows = await db
    .selectFrom("grades")
    .selectAll()
    .where(
      "submission_id",
      "in",
      [...counted.values()].map(({ submissionId }) => submissionId),
    )
    .where("student_id", "=", studentId)
    .where("released_at", "is not", null)
    .execute();
  return new Map(rows.map((row) => [row.assignment_id, row]));
}
