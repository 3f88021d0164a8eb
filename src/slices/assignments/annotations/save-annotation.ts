import { createHash } from "node:crypto";
import { type Kysely, sql } from "kysely";
import { z } from "zod";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import type { AnnotationsTable } from "../grading/grading-tables.ts";
import { gradesSubmission } from "../policy.ts";
import { attemptKey, filesOfAttempts } from "../submissions/attempts.ts";
import { submissionIdField } from "../submissions/submission-schema.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { annotationFields, annotationsLengthMax, annotationsMax } from "./annotation-schema.ts";
import { requireFittingShape } from "./annotations.ts";

type Db = Kysely<AssignmentsTables>;

/**
 * Adds an annotation, or replaces one of the caller's own. It names its file by hash, not by attempt, because anonymous
 * grading hides attempts, and because the student may have submitted again since the grader opened the page.
 */
export const saveAnnotation = operation({
  name: "assignments.saveAnnotation",
  summary: "Adds or changes a highlight, comment or drawing on a submission.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({ submissionId: submissionIdField, ...annotationFields }),
  output: z.object({ annotationId: z.string() }),
  policy: gradesSubmission,
  refusals: { not_author: "forbidden", annotations_full: "failed_precondition" },
  async handle({ input, found: { row: work }, actor, tx, now }) {
    const { annotationId: id, sha256, shape, comment } = input;
    requireFittingShape(shape);
    const authorId = changedBy(actor);
    const known = await tx.selectFrom("annotations").selectAll().where("id", "=", id).executeTakeFirst();
    if (known !== undefined && known.author_id !== authorId)
      throw new Refusal("not_author", "You can only change your own notes.", { kind: "forbidden" });
    if (known !== undefined && (known.submission_id !== work.id || known.sha256 !== sha256))
      throw invalidField("annotationId", "This note is on another file or submission.");
    const row = {
      id,
      submission_id: work.id,
      attempt: known?.attempt ?? (await findAttempt(tx, work.id, sha256)),
      course_id: work.course_id,
      sha256,
      shape,
      comment,
      author_id: authorId,
      created_at: now,
    };
    await requireRoom(tx, row);
    if (known === undefined) await tx.insertInto("annotations").values(row).execute();
    else
      await tx.updateTable("annotations").set({ shape: row.shape, comment }).where("id", "=", id).execute();
    return { annotationId: id };
  },
});

/** The latest attempt with this file or text. */
async function findAttempt(db: Db, submissionId: string, sha256: string): Promise<number> {
  const attempts = await db
    .selectFrom("submission_attempts")
    .selectAll()
    .where("submission_id", "=", submissionId)
    .orderBy("attempt", "desc")
    .execute();
  const files = await filesOfAttempts(db, attempts);
  const found = attempts.find(
    (attempt) =>
      files.get(attemptKey(attempt))?.some((file) => file.sha256 === sha256) ||
      (attempt.text_answer !== null &&
        createHash("sha256").update(attempt.text_answer).digest("hex") === sha256),
  );
  if (found === undefined) throw invalidField("sha256", "This submission has no such file or text.");
  return found.attempt;
}

async function requireRoom(db: Db, row: AnnotationsTable): Promise<void> {
  const others = await db
    .selectFrom("annotations")
    .select(({ fn }) => [
      fn.countAll<number>().as("count"),
      fn.sum<number | null>(sql`length("shape") + length("comment")`).as("length"),
    ])
    .where("submission_id", "=", row.submission_id)
    .where("id", "!=", row.id)
    .executeTakeFirstOrThrow();
  const length = Number(others.length) + JSON.stringify(row.shape).length + row.comment.length;
  if (Number(others.count) >= annotationsMax || length > annotationsLengthMax)
    throw new Refusal("annotations_full", "This submission has no room for more notes. Delete some first.", {
      kind: "failed_precondition",
    });
}
