import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { changedBy } from "#slices/courses/api.ts";
import {
  acceptRequest,
  answerRequest,
  RegradeRequestOutcome,
  type RegradeRequestRow,
  reasonField,
  seenRequestFields,
  selectChanges,
} from "#slices/grading/api.ts";
import { regradeRequestAnswered } from "../events.ts";
import { loadCountedGrades } from "../grading/counted-grades.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import type { Grading } from "../grading/grade-writer.ts";
import { gradesRegradeRequest } from "../grading/grading-policy.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { operation, type SubmissionsTable } from "../tables.ts";
import {
  hidesLateness,
  placeOfRequest,
  pointsBeforeLateness,
  regradeRequestsForGraders,
} from "./regrade-request.ts";

/** Answers a regrade request. If the outcome is a changed grade, change the grade first, or do both with `gradeSubmission`. */
export const answerRegradeRequest = operation({
  name: "assignments.answerRegradeRequest",
  summary: "Answers a regrade request: the grade was changed, or it stays, and why.",
  kind: "command",
  assistantsMay: "give grades",
  input: z.strictObject({
    ...seenRequestFields,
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
    const updated = await answerRequest({ tx, now, by: changedBy(actor) }, row, input);
    await announceAnswer({ tx, emit }, row);
    if (input.outcome === "changed") await requireChanged({ tx, slices, now }, row);
    return present(
      (await regradeRequestsForGraders({ database: tx, slices }, [updated]))[0],
      "one row makes one regrade request",
    );
  },
});

async function announceAnswer({ tx, emit }: Pick<Grading, "tx" | "emit">, row: RegradeRequestRow) {
  emit(regradeRequestAnswered, { ...(await gradeFacts(tx, placeOfRequest(row))), regradeRequestId: row.id });
}

/** Accepts a request in the command that has just saved the new grade. */
export async function acceptForSubmission(
  context: Grading,
  work: SubmissionsTable,
  accepts: Parameters<typeof acceptRequest>[1],
): Promise<void> {
  const { tx } = context;
  const accepted = await acceptRequest(context, accepts, {
    targetId: work.id,
    // Also compares the points before the late deduction. Otherwise a refusal for an unchanged grade could reveal that anonymous
    // work was very late.
    hasSamePoints: async (row) =>
      (await countedNow(context, row)).hundredths === row.points_hundredths &&
      (await pointsBeforeLateness(tx, row, "now")) === (await pointsBeforeLateness(tx, row)),
  });
  await announceAnswer(context, accepted);
}

type Looker = Pick<Grading, "tx" | "slices" | "now">;

async function countedNow({ tx, slices, now }: Looker, request: RegradeRequestRow) {
  const place = placeOfRequest(request);
  return (await loadCountedGrades({ database: tx, slices, now }, [place], "own"))(place);
}

/**
 * Refuses unless the grade has changed since the request. An extension can change the points without an entry in the history.
 * While names are hidden, only the history counts, because such a change would reveal whose work it is.
 */
async function requireChanged(context: Looker, regradeRequest: RegradeRequestRow): Promise<void> {
  const { tx } = context;
  const { hundredths } = await countedNow(context, regradeRequest);
  if (
    !(await hidesLateness({ database: tx, slices: context.slices }, regradeRequest)) &&
    hundredths !== regradeRequest.points_hundredths
  )
    return;
  const change = await selectChanges(tx)
    .select("id")
    .where("work_id", "=", regradeRequest.work_id)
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
