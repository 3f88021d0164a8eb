import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { isAmong, visibleStudents } from "#slices/courses/api.ts";
import { Appeal } from "../grading/grading-schema.ts";
import { teachesAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { appealsForGraders } from "./appeal.ts";

/** Lists appeals, longest waiting first. You can ask for one state only. */
export const listAppeals = operation({
  name: "assignments.listAppeals",
  summary: "Lists the regrade requests for an assignment, oldest first.",
  kind: "read",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    state: z.enum(["open", "answered"]).optional(),
    ...pageFields,
  }),
  output: pageOf(Appeal),
  policy: teachesAssignment,
  async handle({ input, found, db }) {
    let select = db.selectFrom("appeals").selectAll().where("assignment_id", "=", input.assignmentId);
    if (input.state !== undefined) select = select.where("state", "=", input.state);
    const among = await visibleStudents(db, found);
    if (among !== undefined)
      select = select.where(
        "submission_id",
        "in",
        db
          .selectFrom("submissions")
          .select("id")
          .where("assignment_id", "=", input.assignmentId)
          .where(isAmong("student_id", among)),
      );
    const page = await pageById(select, input, "oldest first");
    return { items: await appealsForGraders(db, page.items), nextCursor: page.nextCursor };
  },
});
