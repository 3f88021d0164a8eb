/** The only place that stores a person's grade for an answer, whether they typed it or accepted a proposal. */
import { z } from "zod";
import type { GivenGrade } from "#contributions/gradable.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { ChosenLevelInput, criteriaMax, gradeByRubric } from "#slices/assignments/api.ts";
import { requireVersion } from "#slices/courses/api.ts";
import {
  applyDeductions,
  type DeductedPoints,
  deduct,
  deductionIdsField,
  detailsOf,
  fromHundredths,
  hasTwoDecimals,
  toHundredths,
} from "#slices/grading/api.ts";
import { criteriaOf } from "#slices/question-bank/api.ts";
import type { ManualGradeColumns, QuizAnswersTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { requireAsked } from "./answers.ts";
import { rescore } from "./rescore.ts";

/** Grades that are kept per answer. */
const historyMax = 50;

export const AnswerGradeInput = z.strictObject({
  version: z.int().min(0).meta({ description: "The version of the grade that you saw. 0 if it had none." }),
  points: z
    .number()
    .min(0)
    .refine(hasTwoDecimals, "Use at most two decimals.")
    .nullable()
    .default(null)
    .meta({ description: "Without points, levels or deductions, the answer is scored by the key again." }),
  levels: z
    .array(ChosenLevelInput)
    .max(criteriaMax)
    .default([])
    .meta({ description: "Instead of points: a level for each criterion of the question's newest rubric." }),
  comment: z.string().max(20_000).default("").meta({ description: "For the student, in Markdown." }),
  deductionIds: deductionIdsField,
});
type Given = z.output<typeof AnswerGradeInput>;

/** The refusals of `writeAnswerGrade`, for operations that call it. */
export const answerGradeRefusals = {
  stale_version: "conflict",
  attempt_open: "failed_precondition",
} as const;

/**
 * Stores the grade with its history, and scores the attempt again. The caller's policy has found that `by` teaches the
 * course. Changes about five rows, and returns the grade's new version.
 */
export async function writeAnswerGrade(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId" | "emit">,
  { quiz, answer, by, ...given }: Given & { quiz: QuizzesTable; answer: QuizAnswersTable; by: string },
): Promise<number> {
  const { tx, now } = step;
  const version = answer.grade_version;
  requireNotOwn(answer, by);
  const attempt = await tx
    .selectFrom("quiz_attempts")
    .select("submitted_at")
    .where("id", "=", answer.attempt_id)
    .executeTakeFirst();
  if (attempt?.submitted_at == null)
    throw new Refusal("attempt_open", "You can grade this answer once the attempt is submitted.");
  const latest = { version, updated_by: answer.graded_by ?? "", updated_at: answer.graded_at ?? now };
  await requireVersion(tx, "this grade", latest, given.version);
  const { content } = await requireAsked(tx, quiz, answer.item_id);
  const applied = await applyDeductions(tx, { activity: quiz, partId: answer.item_id }, given.deductionIds);
  const { start, levels } = startFor(given, criteriaOf(content), answer.points_max_hundredths);
  const points = start === null ? null : deduct(start, applied);
  const columns: ManualGradeColumns = {
    manual_hundredths: points?.hundredths ?? null,
    levels,
    deductions: points?.deductions ?? null,
    comment: given.comment,
    graded_by: by,
    graded_at: now,
    grade_version: version + 1,
  };
  await putColumns(step, answer, columns);
  await rescore(step, quiz, answer);
  return columns.grade_version;
}

/** Changes only the comment, so that the points stay even if the rubric has changed. */
export function writeAnswerComment(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId">,
  { answer, by, comment }: { answer: QuizAnswersTable; by: string; comment: string },
): Promise<void> {
  requireNotOwn(answer, by);
  const { manual_hundredths, levels, deductions, grade_version: version } = answer;
  return putColumns(step, answer, {
    manual_hundredths,
    levels,
    deductions,
    comment,
    graded_by: by,
    graded_at: step.now,
    grade_version: version + 1,
  });
}

/** Stores what a changed deduction does to a grade. The history names who changed it, and the answer keeps its grader. */
export async function writeDeductions(
  step: Pick<Step<QuizzesTables>, "tx" | "now" | "newId" | "emit">,
  { quiz, answer, by }: { quiz: QuizzesTable; answer: QuizAnswersTable; by: string },
  { hundredths, deductions }: DeductedPoints,
): Promise<void> {
  const { levels, comment, graded_by, graded_at, grade_version: version } = answer;
  await putColumns(
    step,
    answer,
    {
      manual_hundredths: hundredths,
      deductions,
      levels,
      comment,
      graded_by,
      graded_at,
      grade_version: version + 1,
    },
    { graded_by: by, graded_at: step.now },
  );
  await rescore(step, quiz, answer);
}

/** Refuses graders who were students of the course when they answered. */
export function requireNotOwn({ student_id }: Pick<QuizAnswersTable, "student_id">, by: string): void {
  if (by === student_id) throw new Refusal("forbidden", "You can't grade your own work.");
}

async function putColumns(
  { tx, newId }: Pick<Step<QuizzesTables>, "tx" | "newId">,
  { id, attempt_id, course_id, student_id }: QuizAnswersTable,
  columns: ManualGradeColumns,
  inHistory: Partial<ManualGradeColumns> = {},
): Promise<void> {
  await tx
    .updateTable("quiz_answers")
    .set(columns)
    .where("attempt_id", "=", attempt_id)
    .where("id", "=", id)
    .execute();
  await tx
    .insertInto("quiz_grade_history")
    .values({ ...columns, ...inHistory, id: newId(), answer_id: id, course_id, student_id })
    .execute();
  await tx
    .deleteFrom("quiz_grade_history")
    .where("answer_id", "=", id)
    .where("grade_version", "<=", columns.grade_version - historyMax)
    .execute();
}

/** The points before deductions, or null if the key decides. */
function startFor(
  { points, levels, deductionIds }: Given,
  criteria: ReturnType<typeof criteriaOf>,
  hundredthsMax: number,
) {
  if (levels.length > 0) {
    if (points !== null) throw invalidField("points", "Give either points or levels of the rubric.");
    // A question can be worth different points in each quiz, so its rubric is scaled.
    const { share, chosen } = gradeByRubric(criteria, levels);
    return { start: Math.round(share * hundredthsMax), levels: chosen };
  }
  if (toHundredths(points ?? 0) > hundredthsMax)
    throw invalidField("points", `Enter ${fromHundredths(hundredthsMax)} or less.`);
  if (points !== null) return { start: toHundredths(points), levels: null };
  return { start: deductionIds.length > 0 ? hundredthsMax : null, levels: null };
}

/** The grade that a person gave, as it would be given again. Null if they left the points to the key. */
export function givenIn(
  row: Pick<ManualGradeColumns, "manual_hundredths" | "levels" | "comment" | "deductions">,
): GivenGrade | null {
  if (row.manual_hundredths === null) return null;
  const levels = (row.levels ?? []).map(({ criterionId, levelId, note, points, isBetweenLevels }) => ({
    criterionId,
    levelId,
    note,
    ...(isBetweenLevels && { points }),
  }));
  return {
    points: fromHundredths(row.manual_hundredths),
    levels,
    feedback: row.comment,
    ...detailsOf({ hundredths: row.manual_hundredths, deductions: row.deductions }, levels),
  };
}

/** The same grade as an input of `writeAnswerGrade`. */
export function inputOf({ points, levels, feedback, details }: GivenGrade): Omit<Given, "version"> {
  return {
    points: levels.length > 0 ? null : (details?.startPoints ?? points),
    levels,
    comment: feedback,
    deductionIds: details?.deductionIds ?? [],
  };
}
