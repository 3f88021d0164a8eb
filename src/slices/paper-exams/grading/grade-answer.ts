/** Grades one answer, and answers regrade requests. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { denyForbidden, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { gradesIn } from "#slices/activities/api.ts";
import { ChosenLevelInput, criteriaMax, pointsField } from "#slices/assignments/api.ts";
import { changedBy, idField, versionField } from "#slices/courses/api.ts";
import {
  acceptsField,
  announceRegradeRequest,
  answeredRequest,
  applyDeductions,
  deduct,
  deductionIdsField,
  fromHundredths,
  openedRequest,
  openRequestRefusals,
  reasonField,
  regradeRequestRefused,
  requireAnswered,
  samePoints,
  scoreOfAnswer,
  shownCriteria,
  startOfAnswer,
} from "#slices/grading/api.ts";
import { paperRegradeAnswered } from "../events.ts";
import { isPlaced, pagesOfPaper, paperById, papersByStudent } from "../papers/papers.ts";
import { answersOf, settlePaper } from "../papers/settle.ts";
import { isStaffOfAnswer, isStaffOfRegradeRequest, regradeRequestRows, takesExam } from "../policy.ts";
import { answerIdField, examIdField, questionIdField } from "../schema.ts";
import { PageNote } from "../stored-values.ts";
import type { PaperExamsTables, Writing } from "../tables.ts";
import { operation } from "../tables.ts";
import { mayRequest, requestsAbout } from "./answers.ts";
import { questionOf } from "./get-answer.ts";
import { keptStart, placeOf, writeAnswer } from "./scores.ts";

type RequestRow = PaperExamsTables["paper_regrade_requests"];
type Grading = Writing & { readonly actor: Actor };

function requireOthers({ actor }: Grading, { student_id }: { readonly student_id: string | null }): void {
  if (student_id === changedBy(actor))
    throw refusalOfDecision(denyForbidden("You can't grade your own work."));
}

async function answerRequest(
  { tx, actor, now, emit }: Grading,
  row: RequestRow,
  reply: Parameters<typeof answeredRequest>[1],
): Promise<void> {
  const columns = answeredRequest(row, reply, { by: changedBy(actor), now });
  await tx.updateTable("paper_regrade_requests").set(columns).where("id", "=", row.id).execute();
  emit(paperRegradeAnswered, { courseId: row.course_id, examId: row.exam_id, studentId: row.student_id });
}

export const gradeAnswer = operation({
  name: "paper-exams.gradePaperAnswer",
  summary:
    "Grades one answer on a paper. If the paper was returned, its student sees the change immediately.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    answerId: answerIdField,
    version: versionField("the answer"),
    points: pointsField
      .nullable()
      .default(null)
      .meta({ description: "Before the deductions. Null for full points, or with `levels`." }),
    levels: z
      .array(ChosenLevelInput)
      .max(criteriaMax)
      .default([])
      .meta({ description: "Instead of points: a level for each criterion of the question's rubric." }),
    deductionIds: deductionIdsField,
    comment: z.string().trim().max(4_000).default("").meta({ description: "For the student, in Markdown." }),
    notes: z.array(PageNote).max(20).default([]),
    accepts: acceptsField,
  }),
  output: z.object({ points: z.number(), version: z.int() }),
  policy: isStaffOfAnswer,
  refusals: {
    stale_version: "conflict",
    paper_not_ready: "failed_precondition",
    grade_unchanged: "failed_precondition",
    regrade_request_answered: "failed_precondition",
  },
  announcesGrades: async ({ database, found: { row, parent } }) => {
    const paper = await paperById(tablesOf(database), row.paper_id);
    return paper?.student_id && paper.returned_at !== null
      ? { ...gradesIn(parent), studentIds: [paper.student_id] }
      : null;
  },
  async handle(context) {
    const {
      input,
      tx,
      actor,
      found: { row: answer, parent: exam },
    } = context;
    const paper = present(await paperById(tx, answer.paper_id), "an answer has a paper");
    const { id: partId, hundredths_max, criteria } = await questionOf(tx, answer);
    requireOthers(context, paper);
    if (answer.version !== input.version)
      throw new Refusal("stale_version", "This answer has changed since you opened it. Check it again.");
    if (!paper.is_ready)
      throw new Refusal("paper_not_ready", "The pages of this paper are being changed. Grade it later.");
    const { start: given, chosen_levels } = startOfAnswer(
      input,
      shownCriteria(criteria ?? []),
      hundredths_max,
    );
    const kept = keptStart(await scoreOfAnswer(tx, placeOf(answer)), chosen_levels, hundredths_max);
    const start = kept ?? given ?? hundredths_max;
    const pageIds = (await pagesOfPaper(tx, paper)).filter(isPlaced).map(({ id }) => id);
    if (input.notes.some(({ pageId }) => !pageIds.includes(pageId)))
      throw invalidField("notes", "A note must be on a page of this paper.");
    const grade = deduct(start, await applyDeductions(tx, { activity: exam, partId }, input.deductionIds));
    const graded_by = changedBy(actor);
    const { version } = await writeAnswer(context, answer, {
      score: {
        ...{ source: "grader", ...grade, hundredths_max, chosen_levels, exact_shares: null },
        ...{ feedback: input.comment, graded_by, graded_at: context.now },
      },
      columns: { notes: input.notes },
      changed_by: graded_by,
    });
    if (input.accepts !== undefined) {
      const request = (await requestsAbout(tx, paper)).find(
        (row) => row.id === input.accepts?.regradeRequestId && row.answer_id === answer.id,
      );
      if (request === undefined) throw invalidField("accepts", "This answer has no such regrade request.");
      if (grade.hundredths === request.points_hundredths) throw samePoints();
      await answerRequest(context, request, { outcome: "changed", answer: input.accepts.answer });
    }
    await settlePaper(context, paper.id);
    return { points: fromHundredths(grade.hundredths), version };
  },
});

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
  async handle({ input, tx, actor, now, newId, emit, found: { row: exam } }) {
    const { personId: studentId } = personOf(actor);
    const paper = (await papersByStudent(tx, exam.id, [studentId])).get(studentId);
    const answer = paper && (await answersOf(tx, paper)).find((row) => row.question_id === input.questionId);
    if (paper === undefined || answer === undefined) throw regradeRequestRefused("not_released");
    const may = mayRequest(
      exam,
      paper,
      (await requestsAbout(tx, paper)).find((row) => row.answer_id === answer.id),
      now,
    );
    if (!may.may) throw regradeRequestRefused(may.why);
    const about = {
      released_at: paper.returned_at ?? now,
      points_hundredths: answer.hundredths ?? 0,
      reason: input.reason,
    };
    const ids = {
      id: newId(),
      course_id: exam.course_id,
      exam_id: exam.id,
      paper_id: paper.id,
      answer_id: answer.id,
      student_id: studentId,
    };
    await tx
      .insertInto("paper_regrade_requests")
      .values({ ...ids, ...openedRequest(about, { studentId, now }) })
      .execute();
    announceRegradeRequest(emit, { courseId: exam.course_id, activityId: exam.id, studentId });
    return { regradeRequestId: ids.id };
  },
});

const requestFields = {
  regradeRequestId: idField("the regrade request"),
  version: versionField("the regrade request"),
};

export const declineRegrade = operation({
  name: "paper-exams.declinePaperRegrade",
  summary: "Answers a regrade request about a paper, and leaves the grade as it is.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({
    ...requestFields,
    answer: reasonField.min(1).meta({ description: "For the student." }),
  }),
  output: z.object({}),
  policy: isStaffOfRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_answered: "failed_precondition" },
  async handle(context) {
    const {
      input,
      tx,
      found: { row },
    } = context;
    requireOthers(context, row);
    await regradeRequestRows.requireVersion(tx, row, input.version);
    await answerRequest(context, row, { outcome: "unchanged", answer: input.answer });
    return {};
  },
});

export const reopenRegrade = operation({
  name: "paper-exams.reopenPaperRegrade",
  summary: "Lets a student request another regrade of the same question.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject(requestFields),
  output: z.object({}),
  policy: isStaffOfRegradeRequest,
  refusals: { stale_version: "conflict", regrade_request_open: "failed_precondition" },
  async handle(context) {
    const { row } = context.found;
    await regradeRequestRows.requireVersion(context.tx, row, context.input.version);
    requireAnswered(row);
    await regradeRequestRows.update(context, row, { reopened: true });
    return {};
  },
});
