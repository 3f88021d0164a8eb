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
import { gradeFacts } from "../grading/grade-facts.ts";
import type { Grading } from "../grading/grade-writer.ts";
import { gradesRegradeRequest } from "../grading/grading-policy.ts";
import { RegradeRequest } from "../grading/grading-schema.ts";
import { operation, type SubmissionsTable } from "../tables.ts";
import {
  hidesLateness,
  placeOfRequest,
  pointsBeforeLateness,
  questionedHundredths,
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

/** Accepts a request in the command that has just saved the new grade. `replaceEntered` is from `watchEnteredGrades`. */
export async function acceptForSubmission(
  context: Grading,
  work: SubmissionsTable,
  accepts: Parameters<typeof acceptRequest>[1],
  replaceEntered: (studentId: string) => Promise<boolean>,
): Promise<void> {
  const { tx, slices } = context;
  const accepted = await acceptRequest(context, accepts, {
    targetId: work.id,
    async hasSamePoints(row) {
      await replaceEntered(row.student_id);
      if ((await countedNow(context, row)) !== row.points_hundredths) return false;
      // A refusal for an unchanged grade could reveal that anonymous work was very late.
      if (!(await hidesLateness({ database: tx, slices }, row))) return true;
      return (await pointsBeforeLateness(tx, row, "now")) === (await pointsBeforeLateness(tx, row));
    },
  });
  await announceAnswer(context, accepted);
}

type Looker = Pick<Grading, "tx" | "slices" | "now">;

const countedNow = ({ tx, slices, now }: Looker, request: RegradeRequestRow) =>
  questionedHundredths({ database: tx, slices, now }, placeOfRequest(request));

/**
 * Refuses unless the grade has changed since the request. An extension can change the points without an entry in the history.
 * While names are hidden, only the history counts, because such a change would reveal whose work it is.
 */
async function requireChanged(context: Looker, regradeRequest: RegradeRequestRow): Promise<void> {
  const { tx } = context;
  const isChanged = (await hidesLateness({ database: tx, slices: context.slices }, regradeRequest))
    ? await wasGradedSince(tx, regradeRequest)
    : (await countedNow(context, regradeRequest)) !== regradeRequest.points_hundredths;
  if (!isChanged)
    throw new Refusal(
      "grade_unchanged",
      "The grade hasn't changed since the request. Change it first, or answer that it stays.",
    );
}

async function wasGradedSince(tx: Looker["tx"], regradeRequest: RegradeRequestRow): Promise<boolean> {
  const change = await selectChanges(tx)
    .select("id")
    .where("work_id", "=", regradeRequest.work_id)
    .where("student_id", "=", regradeRequest.student_id)
    .where("kind", "in", ["graded", "agreed", "rubric", "lateness"])
    // Ids sort by time, so greater ones came after the regrade request.
    .where("id", ">", regradeRequest.id)
    .limit(1)
    .executeTakeFirst();
  return change !== undefined;
}
