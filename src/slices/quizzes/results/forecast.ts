/** What a change to one question of a quiz will do to students' grades, so that the instructor can be asked first. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { batchesOf } from "#base/batches.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { ForecastPoints, GradeForecast } from "#kernel/contributions/grade-changes.ts";
import type { ReadSnapshot } from "#slices/grading/api.ts";
import { scoredAttempt } from "../attempts/scoring.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTable, QuizzesTables } from "../tables.ts";
import { gradeOf } from "./grade.ts";

/** The answers of a whole class are too many for one read. */
const studentsPerRead = 20;

type Columns = Partial<QuizAnswersTable> | null;

interface QuestionChange {
  /** With the corrections that it will have. */
  readonly quiz: QuizzesTable;
  readonly itemId: string;
  /** The new columns of an answer to the question. Null if it stays as it is. */
  columnsOf(answer: QuizAnswersTable, attempt: QuizAttemptsTable): Columns | Promise<Columns>;
}

/** An attempt with its points after the change. An open one is only scored when it's submitted. */
async function attemptAfter(
  { quiz, itemId, columnsOf }: QuestionChange,
  attempt: QuizAttemptsTable,
  answers: readonly QuizAnswersTable[],
): Promise<QuizAttemptsTable> {
  const isAffected = (row: QuizAnswersTable) => row.item_id === itemId;
  const changed: QuizAnswersTable[] = [];
  for (const row of answers)
    changed.push(isAffected(row) ? { ...row, ...(await columnsOf(row, attempt)) } : row);
  if (attempt.submitted_at === null || !answers.some(isAffected)) return attempt;
  return { ...attempt, ...scoredAttempt(quiz, attempt, changed).total };
}

/** One student's attempts, before and after a change. */
export interface AttemptsForecast {
  readonly studentId: string;
  readonly before: readonly QuizAttemptsTable[];
  readonly after: readonly QuizAttemptsTable[];
}

/** The grades that will change. */
export async function forecastGrades(read: ReadSnapshot, change: QuestionChange): Promise<GradeForecast> {
  const { quiz } = change;
  const points = new Map<string, ForecastPoints>();
  for (const { studentId, before, after } of await forecastAttempts(read, change)) {
    const hundredths = gradeOf(quiz, after);
    if (hundredths !== gradeOf(quiz, before)) points.set(studentId, { hundredths });
  }
  return { activityId: quiz.id, points };
}

/** Scoring by a key can be slow, so other calls get a turn after each attempt. */
export async function forecastAttempts(
  read: ReadSnapshot,
  change: QuestionChange,
): Promise<AttemptsForecast[]> {
  const { quiz } = change;
  const attempts = await read((database) =>
    tablesOf<QuizzesTables>(database)
      .selectFrom("quiz_attempts")
      .selectAll()
      .where("quiz_id", "=", quiz.id)
      .orderBy("id")
      .execute(),
  );
  const forecasts: AttemptsForecast[] = [];
  for (const students of batchesOf([...Map.groupBy(attempts, (row) => row.student_id)], studentsPerRead)) {
    const attemptIds = students.flatMap(([, own]) => own.map(({ id }) => id));
    const answers = await read((database) =>
      tablesOf<QuizzesTables>(database)
        .selectFrom("quiz_answers")
        .selectAll()
        .where("attempt_id", "in", attemptIds)
        .execute(),
    );
    const byAttempt = Map.groupBy(answers, (row) => row.attempt_id);
    for (const [studentId, own] of students) {
      const after: QuizAttemptsTable[] = [];
      for (const attempt of own) {
        after.push(await attemptAfter(change, attempt, byAttempt.get(attempt.id) ?? []));
        await nextTurn();
      }
      forecasts.push({ studentId, before: own, after });
    }
  }
  return forecasts;
}
