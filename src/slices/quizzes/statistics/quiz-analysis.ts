/** The statistics of a quiz, from one attempt of each student. */
import { sum } from "simple-statistics";
import { reliabilityOf, studentsEnough, studentsMin, summaryOfGrades } from "#slices/grading/api.ts";
import type { StoredItem } from "#slices/question-bank/api.ts";
import { correctionsOf } from "../quiz/quizzes.ts";
import { gradeOfAttempt, type ScoredAttempt } from "../results/grade.ts";
import type { QuizAnswersTable, QuizzesTable } from "../tables.ts";
import { analyzeItem, type Observation } from "./item-analysis.ts";
import type { QuizStatistics } from "./statistics-schema.ts";

type Answer = Pick<
  QuizAnswersTable,
  "slot_id" | "item_id" | "points_max_hundredths" | "fraction" | "manual_hundredths" | "response"
> &
  Pick<Observation, "seen">;

/** Statistics wait until 9 in 10 are graded. Blank answers need no grader, so the first grades to arrive are the worst. */
const isMostlyGraded = (ungraded: number, all: number) => ungraded <= all / 10;

/** Items are measured by the key or the grader alone, without what certainty and further tries add or cost. */
export function analyzeQuiz(
  quiz: Pick<QuizzesTable, "parts" | "corrections" | "grade_method" | "points_max_hundredths">,
  items: readonly Pick<StoredItem, "itemId" | "title" | "content">[],
  attempts: readonly (ScoredAttempt & { readonly answers: readonly Answer[] })[],
): QuizStatistics {
  const corrections = correctionsOf(quiz);
  const given = Map.groupBy(
    attempts.flatMap(({ answers }) => answers),
    (row) => row.item_id,
  );
  const countsOf = (itemId: string) => {
    const rows = given.get(itemId) ?? [];
    const ungraded = rows.filter((row) => row.fraction === null && row.manual_hundredths === null).length;
    return { answers: rows.length - ungraded, ungraded, waits: !isMostlyGraded(ungraded, rows.length) };
  };
  const waiting = [...given.keys()].filter((itemId) => countsOf(itemId).waits);
  const weightless = new Set([...corrections.keys(), ...waiting]);
  const sheets = attempts.map(({ answers }) => sheetOf(answers, weightless));
  const byItem = Map.groupBy(sheets.flat(), ({ itemId }) => itemId);
  const students = attempts.length;
  const known = attempts.flatMap((attempt) => gradeOfAttempt(quiz, attempt) ?? []);
  const hasTotals = isMostlyGraded(students - known.length, students);
  const pointsByPlace = sheets.map(
    (sheet) =>
      new Map(
        sheet.filter(({ weight }) => weight > 0).map(({ place, share, weight }) => [place, share * weight]),
      ),
  );
  return {
    students,
    ungraded: students - known.length,
    sample: students >= studentsEnough ? "enough" : students >= studentsMin ? "small" : "too_small",
    hasDraws: quiz.parts.some(({ slots }) => slots.some(({ draw }) => draw !== null)),
    ...summaryOfGrades(hasTotals ? known : [], quiz.points_max_hundredths),
    reliability: hasTotals ? reliabilityOf(pointsByPlace) : null,
    items: items.map(({ itemId, title, content }) => {
      const { waits, ...counts } = countsOf(itemId);
      return {
        itemId,
        title,
        type: content.type,
        correction: corrections.get(itemId) ?? null,
        ...analyzeItem(content, waits ? [] : (byItem.get(itemId) ?? [])),
        ...counts,
      };
    }),
  };
}

/** The graded answers of one attempt. Items that are corrected or still being graded can't rank students. */
function sheetOf(answers: readonly Answer[], weightless: ReadonlySet<string>) {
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
        weight: weightless.has(row.item_id) ? 0 : possible,
        response: row.response,
        seen: row.seen,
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
