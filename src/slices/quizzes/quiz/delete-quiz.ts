import type { Step } from "#kernel/declare/step.ts";
import { quizDeleted } from "../events.ts";
import { quizRows } from "../policy.ts";
import type { QuizzesTables } from "../tables.ts";
import { requireUnattempted } from "./changes.ts";

/** Deletes a quiz for good, to undo its import. Refuses if students have started it. */
export async function removeQuiz(step: Step<QuizzesTables>, quizId: string, courseId: string): Promise<void> {
  await requireUnattempted(step.tx, quizId, "it stays.");
  await quizRows.remove(step, { id: quizId, course_id: courseId });
  step.emit(quizDeleted, { quizId, courseId });
}
