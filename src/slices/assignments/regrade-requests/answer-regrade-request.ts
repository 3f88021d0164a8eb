import { z } from "zod";
import { present } from "#base/assert.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { selectChanges } from "#slices/grading/api.ts";
import { regradeRequestAnswered } from "../events.ts";
import type { GradeContext } from "../grading/change-scores.ts";
import { loadCountedGrades } from "../grading/counted-grades.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import type { Grading } from "../grading/grade-writer.ts";
import {
  gradesRegradeRequest,
  regradeRequestIdField,
  regradeRequestRows,
} from "../grading/grading-policy.ts";
import { RegradeRequest, RegradeRequestOutcome, reasonField } from "../grading/grading-schema.ts";
import type { RegradeRequestsTable } from "../grading/grading-tables.ts";
import { operation, type SubmissionsTable } from "../tables.ts";
import { pointsBeforeLateness, regradeRequestsForGraders } from "./regrade-request.ts";
import { answeredRequest, samePoints } from "./regrade-rules.ts";

/** Answers a regrade request. If the outcome is a changed grade, change the grade first, or do both with `gradeSubmission`. */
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
  async handle({ input, found: { row }, actor, tx, now, emit, slices }) {
    await regradeRequestRows.requireVersion(tx, row, input.version);
    const updated = await saveAnswer({ tx, now, emit, by: changedBy(actor) }, row, input);
    if (input.outcome === "changed") await requireChanged({ tx, slices, now }, row);
    return present((await regradeRequestsForGraders(tx, [updated]))[0], "one row makes one regrade request");
  },
});

type Context = Omit<GradeContext, "newId">;

async function saveAnswer(
  context: Context,
  row: RegradeRequestsTable,
  given: Parameters<typeof answeredRequest>[1],
): Promise<RegradeRequestsTable> {
  const { tx, emit } = context;
  const changes = answeredRequest(row, given, context);
  await tx.updateTable("regrade_requests").set(changes).where("id", "=", row.id).execute();
  emit(regradeRequestAnswered, { ...(await gradeFacts(tx, row)), regradeRequestId: row.id });
  return { ...row, ...changes };
}

/** Accepts a request in the command that has just saved the new grade. */
export async function acceptRequest(
  context: Grading,
  work: SubmissionsTable,
  { regradeRequestId, answer }: { readonly regradeRequestId: string; readonly answer: string },
): Promise<void> {
  const { tx } = context;
  const row = await tx
    .selectFrom("regrade_requests")
    .selectAll()
    .where("id", "=", regradeRequestId)
    .where("submission_id", "=", work.id)
    .executeTakeFirst();
  if (row === undefined) throw invalidField("accepts", "This regrade request is about other work.");
  await saveAnswer(context, row, { outcome: "changed", answer });
  const { hundredths } = await countedNow(context, row);
  // The points that count aren't enough, or a refusal could tell that anonymous work was very late.
  const isSame =
    hundredths === row.points_hundredths &&
    (await pointsBeforeLateness(tx, row, "now")) === (await pointsBeforeLateness(tx, row));
  if (isSame) throw samePoints();
}

type Looker = Pick<Grading, "tx" | "slices" | "now">;

async function countedNow({ tx, slices, now }: Looker, request: RegradeRequestsTable) {
  return (await loadCountedGrades({ database: tx, slices, now }, [request], "own"))(request);
}

/** An extension changes a grade too, and leaves nothing in its history. While names are hidden, that would tell whose it is. */
async function requireChanged(context: Looker, regradeRequest: RegradeRequestsTable): Promise<void> {
  const { tx } = context;
  const { hundredths, assignment } = await countedNow(context, regradeRequest);
  if (!assignment.hides_names && hundredths !== regradeRequest.points_hundredths) return;
  const change = await selectChanges(tx)
    .select("id")
    .where("work_id", "=", regradeRequest.submission_id)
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
