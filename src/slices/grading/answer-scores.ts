/** What a person gives for one answer, in a quiz or on paper: the score of one question, with its history. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { shownDeductions } from "./deductions/deducted.ts";
import { addToHistory, type Recording, selectChanges } from "./history.ts";
import { saveScore, scoresOfWork, selectScores } from "./scores.ts";
import type { GradingTables, Score, ScoreChange } from "./tables.ts";

/** Says which answer a score is for. Work has each question only once. */
export type AnswerPlace = Pick<Score, "work_id" | "student_id" | "part_id" | "activity_id" | "course_id">;
type Answer = Pick<AnswerPlace, "work_id" | "part_id">;

/** What was given. A stored score is one too. */
export type AnswerScore = Pick<
  Score,
  | "source"
  | "hundredths"
  | "hundredths_max"
  | "deductions"
  | "chosen_levels"
  | "exact_shares"
  | "feedback"
  | "graded_by"
  | "graded_at"
>;

/** What the history says about it. */
export type AnswerChange = Pick<ScoreChange, "kind" | "version" | "hundredths" | "changed_by">;

/** The entries of an answer's history that graders see. */
const shownChangesMax = 50;

/** Stores the score of an answer, or removes it, and adds that to the history. */
export async function saveAnswerScore(
  step: Recording,
  place: AnswerPlace,
  score: AnswerScore | null,
  change: AnswerChange,
): Promise<void> {
  // Delete by work and part instead of by the full key, whose student id can differ while two accounts are being merged.
  await deleteFrom(step.tx, "scores", place.work_id, place.part_id);
  const onlyForSubmissions = {
    replaces_tests: false,
    tests_by_hand: null,
    extra_hundredths: null,
    is_adjusted: false,
    waives_lateness: false,
    rubric_version: null,
    levels: null,
  };
  if (score !== null) await saveScore(step.tx, { ...score, ...place, ...onlyForSubmissions, attempt: 1 });
  const { chosen_levels = null, deductions = null, feedback = "" } = score ?? {};
  await addToHistory(step, { ...place, ...change, attempt: 1, chosen_levels, deductions, feedback });
}

/** Null if no person has graded the answer. */
export async function scoreOfAnswer(database: Database, { work_id, part_id }: Answer): Promise<Score | null> {
  const query = selectScores(database).where("work_id", "=", work_id).where("part_id", "=", part_id);
  return (await query.executeTakeFirst()) ?? null;
}

/** The same for all answers of these attempts or papers. */
export async function loadAnswerScores(
  database: Database,
  workIds: readonly string[],
): Promise<(answer: Answer) => Score | null> {
  const keyOf = ({ work_id, part_id }: Answer) => `${work_id} ${part_id}`;
  const scores = new Map((await scoresOfWork(database, workIds)).map((each) => [keyOf(each), each]));
  return (answer) => scores.get(keyOf(answer)) ?? null;
}

/** The scores for one question of a quiz or exam, by the id of their attempt or paper. */
export async function scoresOfQuestion(
  database: Database,
  activityId: string,
  questionId: string,
): Promise<ReadonlyMap<string, Score>> {
  const query = selectScores(database)
    .where("activity_id", "=", activityId)
    .where("part_id", "=", questionId);
  return new Map((await query.execute()).map((each) => [each.work_id, each]));
}

/** Gives the scores for a question another maximum, and leaves their points as they are. */
export async function keepQuestionPoints(
  tx: Database,
  activityId: string,
  questionId: string,
  hundredths_max: number,
): Promise<void> {
  await tablesOf<GradingTables>(tx)
    .updateTable("scores")
    .set({ hundredths_max, exact_shares: null })
    .where("activity_id", "=", activityId)
    .where("part_id", "=", questionId)
    .execute();
}

/** The latest changes of an answer's grade, newest first. */
export function historyOfAnswer(database: Database, { work_id, part_id }: Answer): Promise<ScoreChange[]> {
  return selectChanges(database)
    .selectAll()
    .where("work_id", "=", work_id)
    .where("part_id", "=", part_id)
    .orderBy("version", "desc")
    .limit(shownChangesMax)
    .execute();
}

/** Deletes the scores and the history of an attempt or paper, or only those of one question. */
export async function dropAnswerScores(tx: Database, workId: string, questionId?: string): Promise<void> {
  for (const table of ["scores", "score_changes"] as const) await deleteFrom(tx, table, workId, questionId);
}

function deleteFrom(tx: Database, table: "scores" | "score_changes", workId: string, partId?: string) {
  return tablesOf<GradingTables>(tx)
    .deleteFrom(table)
    .where("work_id", "=", workId)
    .$call((all) => (partId === undefined ? all : all.where("part_id", "=", partId)))
    .execute();
}

/** What explains an answer's points in the API, from its score or an entry of its history. */
export function shownScore(
  score: Pick<ScoreChange, "hundredths" | "deductions" | "chosen_levels" | "feedback"> | null,
) {
  return {
    levels: score?.chosen_levels ?? [],
    comment: score?.feedback ?? "",
    ...shownDeductions({ hundredths: score?.hundredths ?? 0, deductions: score?.deductions ?? null }),
  };
}
