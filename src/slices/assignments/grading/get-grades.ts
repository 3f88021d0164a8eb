import { z } from "zod";
import { gradeKey } from "#contributions/grades.ts";
import { personField } from "#kernel/access/person-field.ts";
import { isLookedAs } from "#kernel/access/view.ts";
import { gather } from "#kernel/contributions/point.ts";
import { cutPage, decodeCursor, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { activitiesIn, ownReader } from "#slices/activities/api.ts";
import { courseIdField, isAmong, splitByVisibleStudents, teaches } from "#slices/courses/api.ts";
import { openNames } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { takesPartInCourse } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { assignmentSubject } from "../subjects.ts";
import { workThatCounts } from "../submissions/belonging.ts";
import { GradeEntry } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { hiddenAssignments, loadPseudonyms } from "./pseudonyms.ts";
import { loadShownGrades } from "./shown-grades.ts";

/** Lists grades: all of the course for instructors, and for students their own released ones. */
export const getGrades = operation({
  name: "assignments.getGrades",
  summary: "Lists the grades of a course: all of them for instructors, your own released ones otherwise.",
  kind: "read",
  input: z.strictObject({
    courseId: courseIdField,
    assignmentId: assignmentIdField.optional(),
    studentId: personField("one student, for instructors").optional(),
    ...pageFields,
  }),
  output: pageOf(GradeEntry),
  policy: takesPartInCourse,
  async handle({ input, found: { access }, actor, db, now, slices }) {
    const { courseId, assignmentId, studentId } = input;
    const assignments = new Map(
      (await activitiesIn(db, [courseId], assignmentSubject.kind)).map((row) => [row.id, row]),
    );
    const visible = await splitByVisibleStudents(db, { courseId, access }, [...assignments.values()]);
    let select = db
      .selectFrom("grades")
      .selectAll()
      .where(({ and, eb, or }) =>
        or(
          visible.map(({ activities, among }) =>
            and([
              eb(
                "grades.assignment_id",
                "in",
                activities.map(({ id }) => id),
              ),
              isAmong("grades.student_id", among),
            ]),
          ),
        ),
      )
      .where("grades.course_id", "=", courseId)
      .orderBy("grades.submission_id")
      .orderBy("grades.student_id");
    const isStaff = teaches(access);
    if (!isStaff)
      select = select
        .where("grades.student_id", "=", personOf(actor).personId)
        .where("grades.released_at", "is not", null);
    if (isLookedAs(actor))
      select = select.where("grades.assignment_id", "not in", hiddenAssignments(db, courseId));
    if (studentId !== undefined) {
      select = select.where("grades.student_id", "=", studentId);
      // When staff ask for one student, anonymous assignments are left out, because the answer would reveal whose grades they are.
      if (isStaff) select = select.where("grades.assignment_id", "not in", hiddenAssignments(db, courseId));
    }
    if (isStaff)
      // Anonymous group work is listed once. A grade for each member would reveal the group.
      select = select.where((each) =>
        each.or([
          each("grades.assignment_id", "not in", hiddenAssignments(db, courseId)),
          each.exists(
            each
              .selectFrom("submissions")
              .select("submissions.id")
              .whereRef("submissions.id", "=", "grades.submission_id")
              .whereRef("submissions.student_id", "=", "grades.student_id"),
          ),
        ]),
      );
    if (assignmentId !== undefined) select = select.where("grades.assignment_id", "=", assignmentId);
    if (input.cursor !== undefined) {
      const [after, afterStudent] = decodeCursor(input.cursor, ["text", "text"]);
      select = select.where((each) =>
        each.or([
          each("grades.submission_id", ">", after),
          each.and([each("grades.submission_id", "=", after), each("grades.student_id", ">", afterStudent)]),
        ]),
      );
    }
    const rows = await select.limit(input.limit + 1).execute();
    const reader = isStaff ? "staff" : ownReader(actor);
    const gradeOf = await loadShownGrades({ database: db, slices, now }, rows, reader);
    const open = openNames(
      await peopleByIds(
        db,
        rows.map((row) => row.student_id),
      ),
    );
    const hiddenIds = new Set(
      rows.map((row) => row.assignment_id).filter((id) => isStaff && assignments.get(id)?.hides_names),
    );
    const pseudonyms = new Map(
      await gather([...hiddenIds], async (id) => [[id, await loadPseudonyms(db, id)] as const]),
    );
    const namesOf = (assignmentId: string) => pseudonyms.get(assignmentId) ?? open;
    const { items, nextCursor } = cutPage(
      rows,
      input.limit,
      (row) => [row.submission_id, row.student_id],
      (row) => row,
    );
    const entries = items.flatMap((row): GradeEntry | [] => {
      const grade = gradeOf(row);
      if (grade === null) return [];
      return {
        assignmentId: row.assignment_id,
        assignmentTitle: assignments.get(row.assignment_id)?.title ?? "",
        submissionId: row.submission_id,
        studentId: namesOf(row.assignment_id).idOf(row.student_id, row.submission_id),
        studentName: namesOf(row.assignment_id).nameOf(row.student_id, row.submission_id),
        grade,
      };
    });
    const page = { items: entries, nextCursor };
    if (isStaff) return page;
    // Someone who has moved to another group can have two grades for an assignment. Only one counts.
    const { personId } = personOf(actor);
    const ids = [...new Set(page.items.map((each) => each.assignmentId))];
    const counted = await workThatCounts(db, { assignments: ids, studentIds: [personId] });
    const isCounted = (each: GradeEntry) =>
      counted.get(gradeKey(each.assignmentId, personId))?.submissionId === each.submissionId;
    return { ...page, items: page.items.filter(isCounted) };
  },
});
