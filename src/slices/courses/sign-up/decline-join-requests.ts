import { z } from "zod";
import { managesCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { returnLinkUses } from "./join-requests.ts";
import { requestIdsField } from "./schema.ts";

/** Deletes the requests. People can ask again for as long as the code works. */
export const declineJoinRequests = operation({
  name: "courses.declineJoinRequests",
  summary: "Turns away people who are waiting to be admitted.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, requestIds: requestIdsField }),
  output: z.object({}),
  policy: managesCourse,
  async handle({ input, tx }) {
    const declined = await tx
      .deleteFrom("join_requests")
      .where("course_id", "=", input.courseId)
      .where("id", "in", input.requestIds)
      .returning("link_id")
      .execute();
    await returnLinkUses(tx, declined);
    return {};
  },
});
