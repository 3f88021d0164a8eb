import { z } from "zod";
import { quizDeleted } from "../events.ts";
import { teachesQuiz } from "../policy.ts";
import { quizIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { requireUnattempted } from "./changes.ts";

/** Its questions stay in the question bank. */
export const deleteQuiz = operation({
  name: "quizzes.deleteQuiz",
  summary: "Deletes a quiz that no student has started.",
  kind: "command",
  input: z.strictObject({ quizId: quizIdField }),
  output: z.object({}),
  policy: teachesQuiz,
  refusals: { quiz_has_attempts: "failed_precondition" },
  async handle({ input: { quizId }, found: { courseId }, tx, emit }) {
    await requireUnattempted(
      tx,
      quizId,
      "you can't delete it. To remove it from the gradebook, make it a practice quiz.",
    );
    await tx
      .deleteFrom("quiz_accommodations")
      .where("course_id", "=", courseId)
      .where("scope_id", "=", quizId)
      .execute();
    await tx.deleteFrom("quizzes").where("id", "=", quizId).execute();
    emit(quizDeleted, { quizId, courseId });
    return {};
  },
});
