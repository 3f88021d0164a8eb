/** Reads the rows of attempts and answers, and the JSON in them. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { type Parameter, prepared } from "#kernel/declare/prepared.ts";
import { type ItemContent, type ItemResponse, itemVersions } from "#slices/items/api.ts";
import type { QuizAnswersTable, QuizAttemptsTable, QuizzesTables } from "../tables.ts";
import type { Marking } from "./schema.ts";

type Db = Kysely<QuizzesTables>;
type Pinned = Pick<QuizAnswersTable, "item_id" | "item_version">;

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

/** The versions of the items that these answers belong to, in the same order. */
export async function contentsOf(db: Db, answers: readonly Pinned[]): Promise<ItemContent[]> {
  const items = await itemVersions(
    db,
    answers.map((answer) => ({ itemId: answer.item_id, version: answer.item_version })),
  );
  return items.map(({ content }) => content);
}

/** `contentsOf` for one answer. */
export async function contentOf(db: Db, answer: Pinned): Promise<ItemContent> {
  return present((await contentsOf(db, [answer]))[0], "versions of items are kept");
}

/** The settings that the attempt started with. */
export function markingOf({ marking }: Pick<QuizAttemptsTable, "marking">): Marking {
  return JSON.parse(marking) as Marking;
}

/** What the student last saved, or null. */
export function responseOf({ response }: Pick<QuizAnswersTable, "response">): ItemResponse | null {
  return response === null ? null : (JSON.parse(response) as ItemResponse);
}

/** The responses that the student had checked, oldest first. */
export function triesOf({ tries }: Pick<QuizAnswersTable, "tries">): ItemResponse[] {
  return JSON.parse(tries) as ItemResponse[];
}
