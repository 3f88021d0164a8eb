import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { allow, denyNotFound, denyUnauthenticated, type Policy } from "#kernel/declare/policy.ts";
import { idField } from "#slices/courses/api.ts";
import { GradingComment } from "../grading/grading-schema.ts";
import { type AssignmentsTables, operation } from "../tables.ts";

const ownsComment: Policy<{ readonly commentId: string }> = {
  claim: "saved the comment",
  async decide({ actor, input, database }) {
    if (actor.kind !== "person") return denyUnauthenticated;
    const row = await tablesOf<AssignmentsTables>(database)
      .selectFrom("grading_comments")
      .select("owner_id")
      .where("id", "=", input.commentId)
      .executeTakeFirst();
    return row?.owner_id === actor.personId ? allow : denyNotFound("comment");
  },
};

/** Deletes one of your saved comments. Feedback that uses it stays. */
export const removeGradingComment = operation({
  name: "assignments.removeGradingComment",
  summary: "Deletes one of your saved grading comments.",
  kind: "command",
  input: z.strictObject({ commentId: idField("the comment") }),
  output: GradingComment,
  policy: ownsComment,
  async handle({ input, tx }) {
    const row = await tx
      .deleteFrom("grading_comments")
      .where("id", "=", input.commentId)
      .returning(["id", "text"])
      .executeTakeFirstOrThrow();
    return { commentId: row.id, text: row.text };
  },
});
