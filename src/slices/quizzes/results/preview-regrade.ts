import { z } from "zod";
import { pageFields } from "#kernel/declare/paging.ts";
import { studentIdsOf } from "#slices/courses/api.ts";
import { managesQuiz } from "../policy.ts";
import { operation } from "../tables.ts";
import { requireAsked } from "./answers.ts";
import { forecastAttempts } from "./forecast.ts";
import { PreviewedGrades, previewedGrades } from "./previewed-grades.ts";
import { correctionsAfter, hadOtherWording, RegradeInput, regraderFor, seenVersions } from "./regrade.ts";

const RegradePreview = PreviewedGrades.extend({
  itemVersion: z.int().meta({ description: "Send this when you regrade." }),
  gradedByHand: z.int().meta({ description: "Answers with a person's grade, which no key replaces." }),
  unfit: z
    .int()
    .meta({ description: "Answers that keep their key, because the options or values have changed." }),
  open: z.int().meta({ description: "Open attempts with this question. The regrade applies to them too." }),
  reworded: z
    .int()
    .meta({ description: "Answers to an earlier wording, which are only regraded with `asksTheSame`." }),
});
export type RegradePreview = z.output<typeof RegradePreview>;

/** Lists the current students whose grade would change, by name. */
export const previewRegrade = operation({
  name: "quizzes.previewRegrade",
  summary: "Shows whose grade would change if a question were regraded.",
  kind: "read",
  priority: "low",
  input: RegradeInput.extend(pageFields),
  output: RegradePreview,
  policy: managesQuiz,
  async prepare({ input, found: { row: quiz }, read }) {
    const newer = await read((db) => requireAsked(db, quiz, input.itemId));
    const students = await read((db) => studentIdsOf(db, quiz.course_id));
    const seenBy = seenVersions(read);
    const regraded = regraderFor(read, newer, true, seenBy);
    const counts = { gradedByHand: 0, unfit: 0, open: 0, reworded: 0 };
    const forecasts = await forecastAttempts(read, {
      quiz: { ...quiz, corrections: correctionsAfter(quiz, input) },
      itemId: newer.itemId,
      async columnsOf(answer, attempt) {
        if (!students.has(answer.student_id)) return null;
        if (answer.manual_hundredths !== null) counts.gradedByHand++;
        if (attempt.submitted_at === null) counts.open++;
        if (input.action !== "current_key") return null;
        const columns = await regraded(answer);
        if (columns === null) counts.unfit++;
        if (columns === null || !(await hadOtherWording(answer, newer, seenBy))) return columns;
        counts.reworded++;
        return input.asksTheSame ? columns : null;
      },
    });
    return { quiz, forecasts, counts, itemVersion: newer.version };
  },
  async handle({ input, facts, db }) {
    return { ...(await previewedGrades(db, facts, input)), ...facts.counts, itemVersion: facts.itemVersion };
  },
});
