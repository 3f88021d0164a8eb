/** The statistics of a quiz, from one attempt of each student. */
import { sum } from "simple-statistics";
import { fromHundredths } from "#slices/assignments/api.ts";
import type { StoredItem } from "#slices/items/api.ts";
import { responseOf } from "../attempts/attempts.ts";
import { correctionsOf, sectionsOf } from "../quiz/quizzes.ts";
import { gradeOfAttempt, type ScoredAttempt } from "../results/grade.ts";
import type { QuizAnswersTable, QuizzesTable } from "../tables.ts";
import { analyzeItem } from "./item-analysis.ts";
import { reliabilityOf, spreadOf, studentsEnough, studentsMin } from "./measures.ts";
import type { QuizStatistics } from "./statistics-schema.ts";

type Answer = Pick<
  QuizAnswersTable,
  "slot_id" | "item_id" | "points_max_hundredths" | "fraction" | "manual_hundredths" | "response"
>;

/** Items are measured by the key or the grader alone, without what certainty and further tries add or cost. */
export function analyzeQuiz(
  quiz: Pick<QuizzesTable, "sections" | "corrections" | "grade_method" | "points_max_hundredths">,
  items: readonly Pick<StoredItem, "itemId" | "title" | "content">[],
  attempts: readonly (ScoredAttempt & { readonly answers: readonly Answer[] })[],
): QuizStatistics {
  const corrections = correctionsOf(quiz);
  const sheets = attempts.map(({ answers }) => sheetOf(answers, corrections));
  const byItem = Map.groupBy(sheets.flat(), ({ itemId }) => itemId);
  const grades = attempts.flatMap((attempt) => gradeOfAttempt(quiz, attempt) ?? []);
  const tenths = grades.map((grade) =>
    Math.min(9, Math.floor((10 * grade) / (quiz.points_max_hundredths || 1))),
  );
  const students = attempts.length;
  const pointsByPlace = sheets.map(
    (sheet) =>
      new Map(
        sheet.filter(({ weight }) => weight > 0).map(({ place, share, weight }) => [place, share * weight]),
      ),
  );
  return {
    students,
    ungraded: students - grades.length,
    sample: students >= studentsEnough ? "enough" : students >= studentsMin ? "small" : "too_small",
    hasDraws: sectionsOf(quiz).some(({ slots }) => slots.some(({ draw }) => draw !== null)),
    ...spreadOf(grades.map(fromHundredths)),
    reliability: reliabilityOf(pointsByPlace),
    distribution: Array.from({ length: 10 }, (_, at) => tenths.filter((tenth) => tenth === at).length),
    items: items.map(({ itemId, title, content }) => ({
      itemId,
      title,
      type: content.type,
      correction: corrections.get(itemId) ?? null,
      ...analyzeItem(content, byItem.get(itemId) ?? []),
    })),
  };
}

/** The graded answers of one attempt. Corrected items weigh nothing, because they say nothing about the student. */
function sheetOf(answers: readonly Answer[], corrected: ReadonlyMap<string, unknown>) {
  const graded = [...Map.groupBy(answers, (row) => row.slot_id)].flatMap(([slotId, drawn]) =>
    drawn.flatMap((row, at) => {
      const { manual_hundredths: manual, points_max_hundredths: possible } = row;
      const share = manual === null || possible === 0 ? row.fraction : manual / possible;
      if (share === null) return [];
      return {
        itemId: row.item_id,
        // Students get different items from a draw, so reliability compares its first, its second and so on.
        place: `${slotId}/${at}`,
        share: Math.max(0, share),
        weight: corrected.has(row.item_id) ? 0 : possible,
        response: responseOf(row),
      };
    }),
  );
  const earned = sum(graded.map(({ share, weight }) => share * weight));
  const possible = sum(graded.map(({ weight }) => weight));
  return graded.map((each) => ({
    ...each,
    rest: possible === each.weight ? null : (earned - each.share * each.weight) / (possible - each.weight),
  }));
}
