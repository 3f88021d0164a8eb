import { z } from "zod";
import type { Step } from "#kernel/declare/step.ts";
import { translatable } from "#shared/languages.ts";
import { gradesOfRemoval, trashActivity } from "#slices/activities/api.ts";
import { quizDeleted } from "../events.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation, type QuizzesTables } from "../tables.ts";
import { requireUnattempted } from "./changes.ts";

/** Its questions stay in the question bank. */
export const deleteQuiz = operation({
  name: "quizzes.deleteQuiz",
  summary: "Moves a quiz that no student has started to the trash.",
  replacedBy: "activities.deleteActivity",
  kind: "command",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({}),
  policy: isStaffOfQuiz,
  refusals: { quiz_has_attempts: "failed_precondition" },
  changesGrades: gradesOfRemoval,
  async handle(context) {
    const consequence = translatable(
      "you can't delete it. To remove it from the gradebook, make it a practice quiz.",
    );
    await requireUnattempted(context.tx, context.input.quizId, consequence);
    await trashActivity(context, context.found.row);
    return {};
  },
});

/** Deletes a quiz for good, to undo its import. Refuses if students have started it. */
export async function removeQuiz(step: Step<QuizzesTables>, quizId: string, courseId: string): Promise<void> {
  await requireUnattempted(step.tx, quizId, "it stays.");
  await quizRows.remove(step, { id: quizId, course_id: courseId });
  step.emit(quizDeleted, { quizId, courseId });
}
