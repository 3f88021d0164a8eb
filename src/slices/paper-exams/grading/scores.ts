/** Where an answer on paper meets its score in grading. */

import { isSameJson } from "#base/json.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import type { AnswerChange, AnswerPlace, AnswerScore, ChosenLevel } from "#slices/grading/api.ts";
import { saveAnswerScore, selectScores, startOf } from "#slices/grading/api.ts";
import { paperById } from "../papers/papers.ts";
import type { AnswerRow, Db, Writing } from "../tables.ts";

/** The key of an answer's score. It names no student, so nothing changes when a paper is matched. */
export function placeOf({ paper_id, question_id, exam_id, course_id }: AnswerRow): AnswerPlace {
  return { work_id: paper_id, student_id: "", part_id: question_id, activity_id: exam_id, course_id };
}

/** The released grade that an answer is part of. Null until its paper is returned. */
export async function gradeOfAnswer(db: Db, answer: Pick<AnswerRow, "paper_id">): Promise<GradeScope | null> {
  const paper = await paperById(db, answer.paper_id);
  return paper?.student_id && paper.returned_at !== null
    ? { courseId: paper.course_id, activityIds: [paper.exam_id], studentIds: [paper.student_id] }
    : null;
}

interface Written extends Partial<Pick<AnswerChange, "kind" | "changed_by">> {
  /** Null if no person has graded it. */
  readonly score: AnswerScore | null;
  /** Its points are those of the score, if it has one. */
  readonly columns?: Partial<AnswerRow>;
}

/** Saves the next version of an answer with its score and history. Without `changed_by`, Lyceum did it. */
export async function writeAnswer(
  step: Writing,
  row: AnswerRow,
  { score, columns, kind = "graded", changed_by = null }: Written,
): Promise<AnswerRow> {
  const points = score && { hundredths: score.hundredths, hundredths_max: score.hundredths_max };
  const changes = { ...columns, ...points, version: row.version + 1 };
  await step.tx.updateTable("paper_answers").set(changes).where("id", "=", row.id).execute();
  const saved = { ...row, ...changes };
  const { version, hundredths } = saved;
  await saveAnswerScore(step, placeOf(row), score, { kind, changed_by, version, hundredths });
  return saved;
}

/** The questions of an exam that people have graded. */
export async function gradedQuestionIds(db: Db, examId: string): Promise<string[]> {
  const rows = await selectScores(db)
    .clearSelect()
    .clearOrderBy()
    .select("part_id")
    .distinct()
    .where("activity_id", "=", examId)
    .orderBy("part_id")
    .execute();
  return rows.map((row) => row.part_id);
}

/**
 * The earlier points before deductions, if the grader chose the same levels again, or else null. That way, adding a comment
 * doesn't rescale points that were kept when the maximum changed.
 */
export function keptStart(
  earlier: AnswerScore | null,
  levels: readonly ChosenLevel[] | null,
  hundredthsMax: number,
): number | null {
  if (levels === null || earlier?.hundredths_max !== hundredthsMax) return null;
  const worth = (all: readonly ChosenLevel[]) => all.map(({ points, pointsMax }) => [points, pointsMax]);
  return isSameJson(worth(levels), worth(earlier.chosen_levels ?? [])) ? startOf(earlier) : null;
}
