import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, manages } from "#slices/courses/api.ts";
import { gradesSubmission } from "../policy.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { operation } from "../tables.ts";
import { annotationIdField } from "./annotation-schema.ts";

/** Deletes an annotation. An unknown id is no error, because a page can delete one that it never managed to save. */
export const removeAnnotation = operation({
  name: "assignments.removeAnnotation",
  summary: "Deletes a highlight, comment or drawing. Instructors can also delete those of other graders.",
  kind: "command",
  input: z.strictObject({ submissionId: submissionIdField, annotationId: annotationIdField }),
  output: z.object({ annotationId: z.string() }),
  policy: gradesSubmission,
  refusals: { not_author: "forbidden" },
  async handle({ input: { annotationId }, found: { row: work, access }, actor, tx }) {
    const row = await tx
      .selectFrom("annotations")
      .select("author_id")
      .where("id", "=", annotationId)
      .where("submission_id", "=", work.id)
      .executeTakeFirst();
    if (row === undefined) return { annotationId };
    if (row.author_id !== changedBy(actor) && !manages(access))
      throw new Refusal("not_author", "Only instructors can delete other graders' notes.", {
        kind: "forbidden",
      });
    await tx.deleteFrom("annotations").where("id", "=", annotationId).execute();
    return { annotationId };
  },
});
