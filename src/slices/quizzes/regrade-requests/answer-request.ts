/** How graders answer a regrade request. They accept it with the new grade, in `gradeAnswer`. */

import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy, idField, teaches, versionField } from "#slices/courses/api.ts";
import { answeredRequest, reasonField, requireAnswered, samePoints } from "#slices/grading/api.ts";
import { regradeRequestAnswered } from "../events.ts";
import { quizRows } from "../policy.ts";
import { requireNotOwn } from "../results/write-answer-grade.ts";
import {
  operation,
  type QuizAnswersTable,
  type QuizRegradeRequestsTable,
  type QuizzesTables,
} from "../tables.ts";
import { requestsOf } from "./requests.ts";

const requestRows = quizRows.child({
  table: "quiz_regrade_requests",
  noun: "regrade request",
  idField: "regradeRequestId",
  called: "this regrade request",
  parentId: (row) => row.quiz_id,
});

const gradesRequest = requestRows.policy("teaches the course of the regrade request", ({ access }) =>
  teaches(access) ? allow : denyNotFound("regrade request"),
);

const seenRequest = {
  regradeRequestId: idField("the regrade request"),
  version: versionField("the regrade request"),
} as const;

type Answering = Pick<Step<QuizzesTables>, "tx" | "now" | "emit"> & { readonly by: string };

async function saveAnswer(
  step: Answering,
  row: QuizRegradeRequestsTable,
  given: Parameters<typeof answeredRequest>[1],
): Promise<{ version: number }> {
  requireNotOwn(row, step.by);
  const changes = answeredRequest(row, given, step);
  await step.tx.updateTable("quiz_regrade_requests").set(changes).where("id", "=", row.id).execute();
  step.emit(regradeRequestAnswered, {
    quizId: row.quiz_id,
    courseId: row.course_id,
    studentId: row.student_id,
  });
  return { version: changes.version };
}

/** Accepts a request in the command that has just saved the answer's new grade. */
export async function acceptRequest(
  step: Answering,
  { id, attempt_id }: QuizAnswersTable,
  { regradeRequestId, answer }: { readonly regradeRequestId: string; readonly answer: string },
): Promise<void> {
  const row = (await requestsOf(step.tx, attempt_id)).find((each) => each.id === regradeRequestId);
  if (row?.answer_id !== id) throw invalidField("accepts", "This regrade request is about other work.");
  await saveAnswer(step, row, { outcome: "changed", answer });
  const graded = await step.tx
    .selectFrom("quiz_answers")
    .select("points_hundredths")
    .where("attempt_id", "=", attempt_id)
    .where("id", "=", id)
    .executeTakeFirstOrThrow();
  if (graded.points_hundredths === row.points_hundredths) throw samePoints();
}

export const declineAnswerRegrade = operation({
  name: "quizzes.declineAnswerRegrade",
  summary: "Declines a regrade request for an answer in a quiz, and says why.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    ...seenRequest,
    answer: reasonField.min(1).meta({ description: "For the student." }),
  }),
  output: z.object({ version: z.int() }),
  policy: gradesRequest,
  refusals: { stale_version: "conflict", regrade_request_answered: "failed_precondition" },
  async handle({ input: { version, answer }, found: { row }, actor, tx, now, emit }) {
    await requestRows.requireVersion(tx, row, version);
    return saveAnswer({ tx, now, emit, by: changedBy(actor) }, row, { outcome: "unchanged", answer });
  },
});

export const reopenAnswerRegrade = operation({
  name: "quizzes.reopenAnswerRegrade",
  summary: "Lets a student request another regrade of an answer in a quiz.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject(seenRequest),
  output: z.object({ version: z.int() }),
  policy: gradesRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    await requestRows.requireVersion(tx, row, input.version);
    requireAnswered(row);
    const { version } = await requestRows.update({ tx, actor, now }, row, { reopened: true });
    return { version };
  },
});
