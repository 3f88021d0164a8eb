import type { Kysely } from "kysely";
import { z } from "zod";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField, idField, loadAssigned, loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { hiddenActivities } from "#slices/materials/api.ts";
import { observesStudentInCourse } from "#slices/observers/api.ts";
import { gradeLookups, gradeOf } from "../assignment/assignments.ts";
import { fromHundredths } from "../grading/points.ts";
import { hiddenAssignments } from "../grading/pseudonyms.ts";
import { type AssignmentsTables, type GradesTable, operation } from "../tables.ts";
import { workThatCounts } from "./belonging.ts";
import { ObservedWork } from "./submission-schema.ts";
import { factColumns, statesOf } from "./work-states.ts";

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
  input: z.strictObject({ courseId: courseIdField, studentId: idField("the student"), ...pageFields }),
  output: pageOf(ObservedWork),
  policy: observesStudentInCourse,
  async handle({ input, actor, db, now }) {
    const { courseId, studentId, limit } = input;
    const isStaff = teaches(await loadCourseAccess(db, personOf(actor), courseId));
    let select = db
      .selectFrom("assignments")
      .select(factColumns)
      .where("course_id", "=", courseId)
      .where("published", "=", true);
    const assigned = await loadAssigned(db, [courseId], [studentId]);
    const hidden = [...(await hiddenActivities(db, [courseId])).keys(), ...assigned.hiddenFrom(studentId)];
    if (hidden.length > 0) select = select.where("id", "not in", hidden);
    if (isStaff) select = select.where("id", "not in", hiddenAssignments(db, courseId));
    if (input.cursor !== undefined) {
      const [key, id] = decodeCursor(input.cursor, ["integer", "text"]);
      select = select.where((each) =>
        each.or([each("due_key", ">", key), each.and([each("due_key", "=", key), each("id", ">", id)])]),
      );
    }
    const rows = await select
      .orderBy("due_key")
      .orderBy("id")
      .limit(limit + 1)
      .execute();
    const page = cutPage(
      rows,
      limit,
      (row) => [row.due_key, row.id],
      (row) => row,
    );
    const states = await statesOf(db, page.items, { courseId, personId: studentId, now });
    const grades = await releasedGrades(db, {
      studentId,
      assignmentIds: page.items.map(({ id }) => id),
    });
    const lookups = await gradeLookups(db, [...grades.values()]);
    return {
      nextCursor: page.nextCursor,
      items: page.items.flatMap(({ id, title, points_max_hundredths }) => {
        const state = states.get(id);
        if (state === undefined) return [];
        const grade = grades.get(id);
        const { hasDraft: _, ...shown } = state;
        return [
          {
            assignmentId: id,
            title,
            pointsMax: fromHundredths(points_max_hundredths),
            ...shown,
            // Drafts are private.
            state: state.state === "draft" ? ("to_do" as const) : state.state,
            grade: grade === undefined ? null : gradeOf(grade, points_max_hundredths, lookups),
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
