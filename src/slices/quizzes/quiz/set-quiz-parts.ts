import { isDeepStrictEqual } from "node:util";
import { z } from "zod";
import { translatable } from "#shared/languages.ts";
import { gradesOfActivity } from "#slices/activities/api.ts";
import { versionField } from "#slices/courses/api.ts";
import { isStaffOfQuiz, quizRows } from "../policy.ts";
import { quizIdField, SavedQuiz } from "../schema.ts";
import { operation, type QuizzesTable } from "../tables.ts";
import { requireUnattempted } from "./changes.ts";
import { partsField } from "./part-schema.ts";
import { columnsOfParts, readinessOf, requireReady } from "./parts.ts";
import { quizWarnings } from "./warnings.ts";

/** Replaces all parts. Once students have started, only their titles, instructions and shuffling can change. */
export const setQuizParts = operation({
  name: "quizzes.setQuizParts",
  summary: "Sets the parts of a quiz, with their questions, random draws and points.",
  kind: "command",
  input: z.strictObject({ quizId: quizIdField, version: versionField("the quiz"), parts: partsField }),
  output: SavedQuiz,
  policy: isStaffOfQuiz,
  refusals: {
    stale_version: "conflict",
    quiz_not_ready: "failed_precondition",
    quiz_has_attempts: "failed_precondition",
  },
  changesGrades: gradesOfActivity,
  async handle({ input: { quizId, version, parts }, found: { row, courseId }, actor, tx, now, slices }) {
    await quizRows.requireVersion(tx, row, version);
    const saved = await quizRows.update({ tx, actor, now }, row, await columnsOfParts(tx, courseId, parts));
    const readiness = await readinessOf(tx, saved);
    if (!isDeepStrictEqual(slotsOf(row), slotsOf(saved))) {
      await requireUnattempted(
        tx,
        quizId,
        translatable(
          "its questions and points are fixed. You can still correct or drop a question by regrading.",
        ),
      );
      requireReady(saved, readiness);
    }
    return {
      quizId,
      version: saved.version,
      warnings: await quizWarnings({ database: tx, slices, now }, saved, readiness),
    };
  },
});

function slotsOf(quiz: QuizzesTable) {
  return quiz.parts.flatMap(({ slots }) => slots);
}
