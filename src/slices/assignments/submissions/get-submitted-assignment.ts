import { z } from "zod";
import { pageById, pageFields } from "#kernel/declare/paging.ts";
import { courseTimeZone, isAmong, visibleInWork } from "#slices/courses/api.ts";
import { assignmentOf } from "../assignment/assignments.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { SubmittedAssignment } from "./submission-schema.ts";
import { workOf } from "./work.ts";

/** Returns each student's latest submission by the student's id, in the order of their first attempts. */
export const getSubmittedAssignment = operation({
  name: "assignments.getSubmittedAssignment",
  summary: "Lists each student's submission for an assignment, with its files.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ assignmentId: assignmentIdField, ...pageFields }),
  output: SubmittedAssignment,
  policy: isStaffOfAssignment,
  async handle({ input, found: { row: assignment, courseId, access }, db, now, slices }) {
    const select = db
      .selectFrom("submissions")
      .selectAll()
      .where("assignment_id", "=", input.assignmentId)
      .where("withdrawn_at", "is", null)
      .where(isAmong("student_id", await visibleInWork(db, { courseId, access }, assignment)));
    const page = await pageById(select, input, "oldest first");
    const timeZone = await courseTimeZone(db, assignment.course_id);
    const work = await workOf({ database: db, slices, now }, assignment, page.items);
    return {
      assignment: assignmentOf(assignment, { now, timeZone, visibility: "everything" }),
      blobs: Object.fromEntries(work.map((each) => [each.studentId, each])),
      nextCursor: page.nextCursor,
    };
  },
});
