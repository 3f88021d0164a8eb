import { z } from "zod";
import { announceRelease, releasesGrades } from "#slices/grading/api.ts";
import { resultsHidden, resultsReleased } from "../events.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { loadReview } from "../quiz/review.ts";
import { quizIdField, SavedQuiz } from "../schema.ts";
import { operation } from "../tables.ts";

/** Students are only notified if they can see more than before. */
export const releaseResults = operation({
  name: "quizzes.releaseResults",
  summary: "Shows students the results that wait for a release or the closing date, or hides them again.",
  kind: "command",
  input: z.strictObject({
    quizId: quizIdField,
    released: z.boolean().default(true).meta({ description: "False undoes the release." }),
    holdsKeys: z.boolean().default(false).meta({
      description:
        "True releases the grades, while the marks for each question and the correct answers wait until no one can use them anymore.",
    }),
  }),
  output: SavedQuiz,
  policy: releasesGrades(isStaffOfQuiz),
  async handle({
    input: { quizId, released, holdsKeys },
    found: { row, courseId },
    actor,
    tx,
    now,
    emit,
    slices,
  }) {
    const saved = await quizRows.update({ tx, actor, now }, row, {
      // The period for regrade requests begins when students see the points for each question.
      released_at: !released ? null : row.holds_keys && !holdsKeys ? now : (row.released_at ?? now),
      holds_keys: released && holdsKeys,
    });
    const before = await loadReview({ database: tx, slices, now }, row);
    const after = await loadReview({ database: tx, slices, now }, saved);
    if ((["grade", "answers", "solutions"] as const).some((part) => after[part] && !before[part]))
      emit(resultsReleased, { quizId, courseId });
    if (before.answers && !after.answers) emit(resultsHidden, { quizId, courseId });
    if (before.grade !== after.grade)
      announceRelease(emit, after.grade ? "release" : "hide", { courseId, activityId: quizId });
    return { quizId, version: saved.version, warnings: [] };
  },
});
