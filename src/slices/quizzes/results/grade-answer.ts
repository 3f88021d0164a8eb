import { z } from "zod";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { changedBy, idField, teaches } from "#slices/courses/api.ts";
import { quizRows } from "../policy.ts";
import { operation } from "../tables.ts";
import { AnswerGradeInput, answerGradeRefusals, writeAnswerGrade } from "./write-answer-grade.ts";

const answerRows = quizRows.child({
  table: "quiz_answers",
  noun: "answer",
  idField: "answerId",
  parentId: (row) => row.quiz_id,
});

/** Works for every type of question. The grade counts instead of the key, also after regrading. */
export const gradeAnswer = operation({
  name: "quizzes.gradeAnswer",
  summary: "Grades an answer in a quiz, with points or the question's rubric.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({ answerId: idField("the answer"), ...AnswerGradeInput.shape }),
  output: z.object({ version: z.int() }),
  policy: answerRows.policy("teaches the answer's course", ({ access }) =>
    teaches(access) ? allow : denyNotFound("answer"),
  ),
  refusals: answerGradeRefusals,
  async handle(context) {
    const { input, found, actor } = context;
    const grade = { ...input, quiz: found.parent, answer: found.row, by: changedBy(actor) };
    return { version: await writeAnswerGrade(context, grade) };
  },
});
