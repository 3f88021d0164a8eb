/** Regrade requests for single answers. Graders accept one with the new grade, in `gradeAnswer`. */

import { z } from "zod";
import { personOf } from "#kernel/declare/policy.ts";
import { loadOverriddenAt, type OpenRegradeRequests } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import {
  announceRegradeRequest,
  answerRequest,
  openRequest,
  openRequestRefusals,
  queuedRequest,
  type RegradeRequestRow,
  reasonField,
  regradeRequestRefused,
  reopenRequest,
  requestsAbout,
  seenRequestFields,
  shownSince,
  unansweredRequests,
} from "#slices/grading/api.ts";
import { paperRegradeAnswered } from "../events.ts";
import { paperEventData } from "../papers/hidden-names.ts";
import { papersByStudent } from "../papers/papers.ts";
import { answersOf } from "../papers/settle.ts";
import { examSubject, isStaffOfRegradeRequest, takesExam } from "../policy.ts";
import { examIdField, questionIdField } from "../schema.ts";
import type { Writing } from "../tables.ts";
import { operation } from "../tables.ts";
import { mayRequest } from "./answers.ts";
import { placeOf } from "./scores.ts";

/** The open requests of these exams, for the graders' To do. */
export const openRegradeRequests: OpenRegradeRequests = async (database, examIds) =>
  (await unansweredRequests(database, examIds)).map((row) => {
    const examPath = examSubject.path({ courseId: row.course_id, id: row.activity_id });
    return queuedRequest(row, `${examPath}/answers/${row.target_id}`);
  });

/** Notifies the student that their request was answered. */
export async function announceAnswer(
  { tx, emit }: Pick<Writing, "tx" | "emit">,
  row: RegradeRequestRow,
): Promise<void> {
  emit(
    paperRegradeAnswered,
    await paperEventData(tx, { examId: row.activity_id, workId: row.work_id, studentId: row.student_id }),
  );
}

export const requestRegrade = operation({
  name: "paper-exams.requestPaperRegrade",
  summary: "Asks for one question on your returned paper to be graded again.",
  kind: "command",
  input: z.strictObject({
    examId: examIdField,
    questionId: questionIdField,
    reason: reasonField.min(1).meta({ description: "Why the grade is wrong." }),
  }),
  output: z.object({ regradeRequestId: z.string() }),
  policy: takesExam,
  refusals: openRequestRefusals,
  async handle({ input, tx, actor, now, newId, emit, slices, found: { row: exam } }) {
    const { personId: studentId } = personOf(actor);
    const paper = (await papersByStudent(tx, exam.id, [studentId])).get(studentId);
    const answer = paper && (await answersOf(tx, paper)).find((row) => row.question_id === input.questionId);
    if (paper === undefined || answer === undefined) throw regradeRequestRefused("not_released");
    const [earlier] = await requestsAbout(tx, { work_id: paper.id, part_id: answer.question_id });
    const overriddenAt = await loadOverriddenAt({ database: tx, slices, now }, exam, studentId);
    const may = mayRequest(exam, paper, earlier, { now, overriddenAt });
    if (!may.may) throw regradeRequestRefused(may.why);
    const { id } = await openRequest(
      { tx, now, newId },
      {
        ...placeOf(answer),
        student_id: studentId,
        target_id: answer.id,
        released_at: shownSince(paper.returned_at, overriddenAt) ?? now,
        points_hundredths: answer.hundredths ?? 0,
        reason: input.reason,
      },
    );
    announceRegradeRequest(emit, {
      courseId: exam.course_id,
      activityId: exam.id,
      studentId,
      workId: paper.id,
      hidesNames: exam.hides_names,
    });
    return { regradeRequestId: id };
  },
});

export const declineRegrade = operation({
  name: "paper-exams.declinePaperRegrade",
  summary: "Answers a regrade request about a paper, and leaves the grade as it is.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    ...seenRequestFields,
    answer: reasonField.min(1).meta({ description: "For the student." }),
  }),
  output: z.object({}),
  policy: isStaffOfRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_answered: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    await answerRequest({ tx, now, by: changedBy(actor) }, row, { ...input, outcome: "unchanged" });
    await announceAnswer({ tx, emit }, row);
    return {};
  },
});

export const reopenRegrade = operation({
  name: "paper-exams.reopenPaperRegrade",
  summary: "Lets a student request another regrade of the same question.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject(seenRequestFields),
  output: z.object({}),
  policy: isStaffOfRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now }) {
    await reopenRequest({ tx, now, by: changedBy(actor) }, row, input.version);
    return {};
  },
});
