/** Finds the submitted answers of a quiz. */
import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import {
  currentItems,
  type ItemContent,
  itemVersions,
  listedItems,
  type StoredItem,
} from "#slices/question-bank/api.ts";
import { contentsOf, type Pinned } from "../attempts/attempts.ts";
import type { QuizzesTable, QuizzesTables } from "../tables.ts";

type Db = Kysely<QuizzesTables>;

/** The answers of all submitted attempts, as a query to narrow down. */
export function submittedAnswers(db: Db, quizId: string) {
  const submitted = db
    .selectFrom("quiz_attempts")
    .select("quiz_attempts.id")
    .where("quiz_attempts.quiz_id", "=", quizId)
    .where("submitted_at", "is not", null);
  return db.selectFrom("quiz_answers").where("quiz_id", "=", quizId).where("attempt_id", "in", submitted);
}

/** The items that were edited after their key scored some of these answers. A regrade wouldn't change those graded by hand. */
export async function editedItemIds(db: Db, quiz: QuizzesTable, answers = submittedAnswers(db, quiz.id)) {
  const rows = await answers
    .select(({ fn }) => ["item_id", fn.min<number>(fn.coalesce("key_version", "item_version")).as("oldest")])
    .where("manual_hundredths", "is", null)
    .groupBy("item_id")
    .execute();
  const items = await listedItems(
    db,
    quiz.course_id,
    rows.map((row) => row.item_id),
  );
  return rows.flatMap(({ item_id, oldest }) => (oldest < (items.get(item_id)?.version ?? 0) ? item_id : []));
}

/** The newest versions of the items that students have been asked. Draws can reach thousands, so only for heavy reads. */
export async function askedItems(db: Db, quiz: QuizzesTable): Promise<StoredItem[]> {
  const ids = await askedItemIds(db, quiz);
  const items = await currentItems(db, quiz.course_id, ids);
  return ids.flatMap((id) => items.get(id) ?? []);
}

/** Their ids, in the order of the quiz. */
export async function askedItemIds(db: Db, quiz: QuizzesTable): Promise<string[]> {
  const rows = await db
    .selectFrom("quiz_answers")
    .select(["item_id", "slot_id"])
    .distinct()
    .where("quiz_id", "=", quiz.id)
    .orderBy("item_id")
    .execute();
  const bySlot = Map.groupBy(rows, (row) => row.slot_id);
  const inOrder = quiz.parts.flatMap(({ slots }) => slots.flatMap(({ slotId }) => bySlot.get(slotId) ?? []));
  return [...new Set(inOrder.map((row) => row.item_id))];
}

/** The newest version of one of those items. Refuses any other. */
export async function requireAsked(db: Db, quiz: QuizzesTable, itemId: string): Promise<StoredItem> {
  const answer = await db
    .selectFrom("quiz_answers")
    .select("id")
    .where("quiz_id", "=", quiz.id)
    .where("item_id", "=", itemId)
    .limit(1)
    .executeTakeFirst();
  const item = answer && (await currentItems(db, quiz.course_id, [itemId])).get(itemId);
  if (item === undefined) throw new Refusal("not_found", "No one has had this question in this quiz.");
  return item;
}

/** Loads the items that these answers were given to. */
export async function loadContents(
  db: Db,
  answers: readonly Pinned[],
): Promise<(answer: Pinned) => ItemContent> {
  const inOrder = await contentsOf(db, answers);
  const contents = new Map(answers.map((row, at) => [row, inOrder[at]]));
  return (row) => present(contents.get(row), "its version was loaded");
}

/** The same without the keys of regrades, and with their variables. Each version is loaded once. */
export async function loadSeenVersions(
  db: Db,
  answers: readonly Pick<Pinned, "item_id" | "item_version">[],
): Promise<(answer: Pick<Pinned, "item_id" | "item_version">) => ItemContent> {
  const refs = answers.map((row) => ({ itemId: row.item_id, version: row.item_version }));
  const items = new Map(
    (await itemVersions(db, refs)).map((item) => [`${item.itemId}/${item.version}`, item]),
  );
  return (row) => present(items.get(`${row.item_id}/${row.item_version}`), "its version was loaded").content;
}
