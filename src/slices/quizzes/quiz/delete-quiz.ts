import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { translatable } from "#shared/languages.ts";
import { gradesOfRemoval } from "#slices/activities/api.ts";
import { quizDeleted } from "../events.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTables } from "../tables.ts";
import { requireUnattempted } from "./changes.ts";

/** Its questions stay in the question bank. */
export const deleteQuiz = operation({
  name: "quizzes.deleteQuiz",
  summary: "Deletes a quiz that no student has started.",
  kind: "command",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({}),
  policy: isStaffOfQuiz,
  refusals: { quiz_has_attempts: "failed_precondition" },
  changesGrades: gradesOfRemoval,
  async handle(context) {
    const quiz = { quizId: context.input.quizId, courseId: context.found.courseId };
    await removeQuiz(
      context,
      quiz,
      translatable("you can't delete it. To remove it from the gradebook, make it a practice quiz."),
    );
    return {};
  },
});

/** Refuses if students have started the quiz. `consequence` completes that message. */
export async function removeQuiz(
  step: Step<QuizzesTables>,
  { quizId, courseId }: { readonly quizId: string; readonly courseId: string },
  consequence: string,
): Promise<void> {
  await requireUnattempted(step.tx, quizId, consequence);
  await quizRows.remove(step, { id: quizId, course_id: courseId });
  step.emit(quizDeleted, { quizId, courseId });
}
