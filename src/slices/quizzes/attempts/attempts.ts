/** Reads the rows of attempts and answers, and the JSON in them. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import type { AnswerPlace } from "#slices/grading/api.ts";
import { type ItemContent, itemVersions, withCorrectedKey } from "#slices/question-bank/api.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTables } from "../tables.ts";

type Db = Kysely<QuizzesTables>;
/** An answer, or an item that was drawn for a preview. */
export type Pinned = Pick<QuizAnswersTable, "item_id" | "item_version" | "seed"> &
  Partial<Pick<QuizAnswersTable, "key_version">>;

/** One student's attempts at a quiz, oldest first. */
export function attemptsOf(db: Db, quizId: string, studentId: string): Promise<QuizAttemptsTable[]> {
  return db
    .selectFrom("quiz_attempts")
    .selectAll()
    .where("student_id", "=", studentId)
    .where("quiz_id", "=", quizId)
    .orderBy("id")
    .execute();
}

/** The answers of an attempt, in order. */
export function answersOf(db: Db, attemptId: string): Promise<QuizAnswersTable[]> {
  return db
    .selectFrom("quiz_answers")
    .selectAll()
    .where("attempt_id", "=", attemptId)
    .orderBy("position")
    .execute();
}

type AnswerPosition = { readonly attemptId: string; readonly position: number };

const answersAt = prepared<QuizzesTables>()((db, p: Parameter<AnswerPosition>) =>
  db
    .selectFrom("quiz_answers")
    .selectAll()
    .where("attempt_id", "=", p("attemptId"))
    .where("position", "=", p("position")),
);

/** Callers name a place in the attempt, never an item, so they can't reach another quiz's. */
export async function answerAt(db: Db, place: AnswerPosition): Promise<QuizAnswersTable> {
  const [answer] = await answersAt(db, place);
  if (answer === undefined) throw new Refusal("not_found", "This attempt has no such question.");
  return answer;
}

/** The items of these answers in the same order: as the student saw them, with the key of the latest regrade. */
export async function contentsOf(db: Db, answers: readonly Pinned[]): Promise<ItemContent[]> {
  const load = async (rows: readonly Pinned[], versionOf: (row: Pinned) => number) => {
    const refs = rows.map((row) => ({ itemId: row.item_id, version: versionOf(row) }));
    const items = await itemVersions(db, refs);
    return new Map(rows.map((row, at) => [row, items[at]?.content]));
  };
  const seenBy = await load(answers, (row) => row.item_version);
  const regraded = answers.filter((row) => keyVersionOf(row) > row.item_version);
  const keys = await load(regraded, keyVersionOf);
  return answers.map((row) => {
    const seen = present(seenBy.get(row), "versions of items are kept");
    const newer = keys.get(row);
    return (newer && withCorrectedKey({ seen, newer, seed: row.seed })) ?? seen;
  });
}

/** The version whose key scores an answer. */
export const keyVersionOf = (answer: Pinned): number => answer.key_version ?? answer.item_version;

/** `contentsOf` for one answer. */
export async function contentOf(db: Db, answer: Pinned): Promise<ItemContent> {
  return present((await contentsOf(db, [answer]))[0], "versions of items are kept");
}

/** Where grading keeps what a person gave for an answer. */
export function placeOf(
  answer: Pick<QuizAnswersTable, "attempt_id" | "student_id" | "item_id" | "quiz_id" | "course_id">,
): AnswerPlace {
  const { attempt_id: work_id, student_id, item_id: part_id, quiz_id: activity_id, course_id } = answer;
  return { work_id, student_id, part_id, activity_id, course_id };
}
