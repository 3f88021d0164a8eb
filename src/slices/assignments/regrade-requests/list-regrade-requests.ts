import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { isAmong, visibleInWork } from "#slices/courses/api.ts";
import { selectRequests } from "#slices/grading/api.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { isStaffOfAssignment } from "../policy.ts";
import { assignmentIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { regradeRequestsForGraders } from "./regrade-request.ts";

/** Lists regrade requests, longest waiting first. You can ask for one state only. */
export const listRegradeRequests = operation({
  name: "assignments.listRegradeRequests",
  summary: "Lists the regrade requests for an assignment, oldest first.",
  kind: "read",
  input: z.strictObject({
    assignmentId: assignmentIdField,
    state: z.enum(["open", "answered"]).optional(),
    ...pageFields,
  }),
  output: pageOf(RegradeRequest),
  policy: isStaffOfAssignment,
  async handle({ input, found, db, slices }) {
    let select = selectRequests(db).selectAll().where("activity_id", "=", input.assignmentId);
    if (input.state !== undefined) select = select.where("state", "=", input.state);
    const among = await visibleInWork(db, found, found.row);
    if (among !== undefined)
      select = select.where(
        "work_id",
        "in",
        db
          .selectFrom("submissions")
          .select("id")
          .where("assignment_id", "=", input.assignmentId)
          .where(isAmong("student_id", among)),
      );
    const page = await pageById(select, input, "oldest first");
    return {
      items: await regradeRequestsForGraders({ database: db, slices }, page.items),
      nextCursor: page.nextCursor,
    };
  },
});
