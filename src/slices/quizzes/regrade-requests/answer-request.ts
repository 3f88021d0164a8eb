/** How graders answer a regrade request. They accept it with the new grade, in `gradeAnswer`. */

import { z } from "zod";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import { changedBy, teaches } from "#slices/courses/api.ts";
import {
  acceptRequest,
  answerRequest,
  type RegradeRequestRow,
  reasonField,
  reopenRequest,
  requestRowsOf,
  seenRequestFields,
} from "#slices/grading/api.ts";
import { regradeRequestAnswered } from "../events.ts";
import { quizRows } from "../policy.ts";
import { operation, type QuizAnswersTable, type QuizzesTables } from "../tables.ts";

const gradesRequest = requestRowsOf(quizRows, "activity_id").policy(
  "teaches the course of the regrade request",
  ({ access }) => (teaches(access) ? allow : denyNotFound("regrade request")),
);

type Answering = Pick<Step<QuizzesTables>, "tx" | "now" | "emit"> & { readonly by: string };

function announceAnswer(emit: Answering["emit"], row: RegradeRequestRow): void {
  emit(regradeRequestAnswered, {
    quizId: row.activity_id,
    courseId: row.course_id,
    studentId: row.student_id,
  });
}

/** Accepts a request in the command that has just saved the answer's new grade. `isReplaced` if that replaced one from the gradebook. */
export async function acceptForAnswer(
  step: Answering,
  { id, attempt_id }: QuizAnswersTable,
  { isReplaced, ...accepts }: Parameters<typeof acceptRequest>[1] & { readonly isReplaced: boolean },
): Promise<void> {
  const graded = await step.tx
    .selectFrom("quiz_answers")
    .select("points_hundredths")
    .where("attempt_id", "=", attempt_id)
    .where("id", "=", id)
    .executeTakeFirstOrThrow();
  const accepted = await acceptRequest(step, accepts, {
    targetId: id,
    hasSamePoints: (row) => !isReplaced && row.points_hundredths === graded.points_hundredths,
  });
  announceAnswer(step.emit, accepted);
}

export const declineAnswerRegrade = operation({
  name: "quizzes.declineAnswerRegrade",
  summary: "Declines a regrade request for an answer in a quiz, and says why.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    ...seenRequestFields,
    answer: reasonField.min(1).meta({ description: "For the student." }),
  }),
  output: z.object({ version: z.int() }),
  policy: gradesRequest,
  refusals: { stale_version: "conflict", regrade_request_answered: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    const reply = { ...input, outcome: "unchanged" } as const;
    const { version } = await answerRequest({ tx, now, by: changedBy(actor) }, row, reply);
    announceAnswer(emit, row);
    return { version };
  },
});

export const reopenAnswerRegrade = operation({
  name: "quizzes.reopenAnswerRegrade",
  summary: "Lets a student request another regrade of an answer in a quiz.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject(seenRequestFields),
  output: z.object({ version: z.int() }),
  policy: gradesRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    const { version } = await reopenRequest({ tx, now, by: changedBy(actor) }, row, input.version);
    return { version };
  },
});
