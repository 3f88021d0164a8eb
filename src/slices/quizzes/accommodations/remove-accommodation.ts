import { z } from "zod";
import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, idField, teaches } from "#slices/courses/api.ts";
import { withinAssistantLimits } from "../quiz/assistant-limits.ts";
import { operation, type QuizzesTables } from "../tables.ts";

const accommodationRows = courseRow<QuizzesTables>()({
  table: "quiz_accommodations",
  noun: "accommodation",
  idField: "accommodationId",
});

/** An open attempt loses its extra time too. */
export const removeAccommodation = operation({
  name: "quizzes.removeAccommodation",
  summary: "Removes a student's accommodation.",
  kind: "command",
  input: z.strictObject({ accommodationId: idField("the accommodation") }),
  output: z.object({}),
  policy: accommodationRows.policy("teaches the accommodation's course", ({ access }) =>
    teaches(access) ? allow : denyNotFound("accommodation"),
  ),
  async handle({ input, found, tx, now }) {
    await withinAssistantLimits({ tx, now, found }, () =>
      tx.deleteFrom("quiz_accommodations").where("id", "=", input.accommodationId).execute(),
    );
    return {};
  },
});
