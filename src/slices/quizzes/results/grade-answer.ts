import { z } from "zod";
import { loadIsOverridden, watchEnteredGrades } from "#slices/activities/api.ts";
import { changedBy, idField } from "#slices/courses/api.ts";
import { acceptsField } from "#slices/grading/api.ts";
import { gradesAnswer } from "../policy.ts";
import { acceptForAnswer } from "../regrade-requests/answer-request.ts";
import { operation } from "../tables.ts";
import { AnswerGradeInput, answerGradeRefusals, writeAnswerGrade } from "./write-answer-grade.ts";

/** Works for every type of question. The grade counts instead of the key, also after regrading. */
export const gradeAnswer = operation({
  name: "quizzes.gradeAnswer",
  summary: "Grades an answer in a quiz, with points or the question's rubric.",
  kind: "command",
  assistantsMay: "give grades",
  leavesWorkAlone: true,
  input: z.strictObject({
    answerId: idField("the answer"),
    ...AnswerGradeInput.shape,
    accepts: acceptsField,
  }),
  output: z.object({ version: z.int() }),
  policy: gradesAnswer,
  refusals: {
    ...answerGradeRefusals,
    regrade_request_answered: "failed_precondition",
    grade_unchanged: "failed_precondition",
  },
  async changesGrades({ found: { row }, ...looking }) {
    const studentIds = [row.student_id];
    const isOverridden = await loadIsOverridden(looking, row.quiz_id, studentIds);
    return isOverridden ? { courseId: row.course_id, activityIds: [row.quiz_id], studentIds } : null;
  },
  async handle(context) {
    const { input, found, actor } = context;
    const by = changedBy(actor);
    const replaceEntered = await watchEnteredGrades({ ...context, by }, found.parent, [found.row.student_id]);
    const version = await writeAnswerGrade(context, { ...input, quiz: found.parent, answer: found.row, by });
    const isReplaced = await replaceEntered(input.accepts && found.row.student_id);
    if (input.accepts !== undefined)
      await acceptForAnswer({ ...context, by }, found.row, { ...input.accepts, isReplaced });
    return { version };
  },
});
