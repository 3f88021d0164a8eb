import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { appealAnswered } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { appealIdField, appealRows, gradesAppeal } from "../grading/grading-policy.ts";
import { Appeal, AppealOutcome, reasonField } from "../grading/grading-schema.ts";
import type { AppealsTable } from "../grading/grading-tables.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { appealsForGraders } from "./appeal.ts";

/** Answers an appeal. If the outcome is a changed grade, change the grade first. */
export const answerAppeal = operation({
  name: "assignments.answerAppeal",
  summary: "Answers a regrade request: the grade was changed, or it stays, and why.",
  kind: "command",
  input: z.strictObject({
    appealId: appealIdField,
    version: versionField("the regrade request"),
    outcome: AppealOutcome,
    answer: reasonField.min(1),
  }),
  output: Appeal,
  policy: gradesAppeal,
  refusals: {
    stale_version: "conflict",
    appeal_answered: "failed_precondition",
    grade_unchanged: "failed_precondition",
  },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await appealRows.requireVersion(tx, row, input.version);
    if (row.state === "answered")
      throw new Refusal("appeal_answered", "This regrade request was already answered.");
    if (input.outcome === "changed") await requireChanged(tx, row);
    const by = changedBy(actor);
    const updated = await appealRows.update({ tx, actor, now }, row, {
      state: "answered",
      outcome: input.outcome,
      answer: input.answer,
      answered_by: by,
      answered_at: now,
    });
    emit(appealAnswered, { ...(await gradeFacts(tx, row)), appealId: row.id });
    return present((await appealsForGraders(tx, [updated]))[0], "one row makes one appeal");
  },
});

async function requireChanged(tx: Kysely<AssignmentsTables>, appeal: AppealsTable): Promise<void> {
  const change = await tx
    .selectFrom("grade_changes")
    .select("id")
    .where("submission_id", "=", appeal.submission_id)
    .where("student_id", "=", appeal.student_id)
    .where("kind", "in", ["graded", "agreed", "rubric", "lateness"])
    // Ids sort by time, so greater ones came after the appeal.
    .where("id", ">", appeal.id)
    .limit(1)
    .executeTakeFirst();
  if (change === undefined)
    throw new Refusal(
      "grade_unchanged",
      "The grade hasn't changed since the request. Change it first, or answer that it stays.",
    );
}
