import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { regradeRequestAnswered } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import {
  gradesRegradeRequest,
  regradeRequestIdField,
  regradeRequestRows,
} from "../grading/grading-policy.ts";
import { RegradeRequest, RegradeRequestOutcome, reasonField } from "../grading/grading-schema.ts";
import type { RegradeRequestsTable } from "../grading/grading-tables.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { regradeRequestsForGraders } from "./regrade-request.ts";

/** Answers a regrade request. If the outcome is a changed grade, change the grade first. */
export const answerRegradeRequest = operation({
  name: "assignments.answerRegradeRequest",
  summary: "Answers a regrade request: the grade was changed, or it stays, and why.",
  kind: "command",
  input: z.strictObject({
    regradeRequestId: regradeRequestIdField,
    version: versionField("the regrade request"),
    outcome: RegradeRequestOutcome,
    answer: reasonField.min(1),
  }),
  output: RegradeRequest,
  policy: gradesRegradeRequest,
  refusals: {
    stale_version: "conflict",
    regrade_request_answered: "failed_precondition",
    grade_unchanged: "failed_precondition",
  },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await regradeRequestRows.requireVersion(tx, row, input.version);
    if (row.state === "answered")
      throw new Refusal("regrade_request_answered", "This regrade request was already answered.");
    if (input.outcome === "changed") await requireChanged(tx, row);
    const by = changedBy(actor);
    const updated = await regradeRequestRows.update({ tx, actor, now }, row, {
      state: "answered",
      outcome: input.outcome,
      answer: input.answer,
      answered_by: by,
      answered_at: now,
    });
    emit(regradeRequestAnswered, { ...(await gradeFacts(tx, row)), regradeRequestId: row.id });
    return present((await regradeRequestsForGraders(tx, [updated]))[0], "one row makes one regrade request");
  },
});

async function requireChanged(
  tx: Kysely<AssignmentsTables>,
  regradeRequest: RegradeRequestsTable,
): Promise<void> {
  const change = await tx
    .selectFrom("grade_changes")
    .select("id")
    .where("submission_id", "=", regradeRequest.submission_id)
    .where("student_id", "=", regradeRequest.student_id)
    .where("kind", "in", ["graded", "agreed", "rubric", "lateness"])
    // Ids sort by time, so greater ones came after the regrade request.
    .where("id", ">", regradeRequest.id)
    .limit(1)
    .executeTakeFirst();
  if (change === undefined)
    throw new Refusal(
      "grade_unchanged",
      "The grade hasn't changed since the request. Change it first, or answer that it stays.",
    );
}
