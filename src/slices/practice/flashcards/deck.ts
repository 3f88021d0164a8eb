/** The flashcards of one student in a course. */
import { hasCome, type Time } from "#base/time.ts";
import { hourMs } from "#base/time-units.ts";
import type { Attending, Catalog, Practicing } from "../questions/catalog.ts";
import type { CardReview } from "../stored-values.ts";
import type { PracticeCardsTable } from "../tables.ts";

export const sessionLength = 10;
/** About how long one card takes. */
export const cardMs = 12_000;
/** A card from last night can be reviewed this evening, without waiting for the same hour. */
const earlyMs = 4 * hourMs;

export const reviewsOf = (row: Pick<PracticeCardsTable, "reviews"> | undefined): CardReview[] =>
  row?.reviews ?? [];

/** Whether a card that has been reviewed can be reviewed again. */
export const isDue = (row: Pick<PracticeCardsTable, "due_at">, now: Time): boolean =>
  hasCome(row.due_at - earlyMs, now);

/** The student's rows, as a query. */
export function ownCards({ db, courseId, studentId }: Pick<Practicing, "db" | "courseId" | "studentId">) {
  return db.selectFrom("practice_cards").where("course_id", "=", courseId).where("person_id", "=", studentId);
}

/** When the cards that a student has seen are due, the earliest first. */
export type DueDates = readonly Pick<PracticeCardsTable, "card_id" | "due_at">[];

/** The student's due dates in each course, in one query. */
export async function dueDatesByCourse({
  db,
  courseIds,
  studentId,
}: Attending): Promise<ReadonlyMap<string, DueDates>> {
  const rows = await db
    .selectFrom("practice_cards")
    .select(["course_id", "card_id", "due_at"])
    .where("course_id", "in", courseIds)
    .where("person_id", "=", studentId)
    .orderBy("due_at")
    .orderBy("card_id")
    .execute();
  return Map.groupBy(rows, (row) => row.course_id);
}

/** The cards that are due, the longest first, and those that the student has never seen, in reading order. */
export async function loadDeck(practicing: Practicing, catalog: Catalog, loaded?: DueDates) {
  const { courseId } = practicing;
  const cards = new Map((await catalog.cards()).map((card) => [card.id, card]));
  const all =
    loaded ?? (await dueDatesByCourse({ ...practicing, courseIds: [courseId] })).get(courseId) ?? [];
  const rows = all.filter(({ card_id }) => cards.has(card_id));
  const seen = new Set(rows.map(({ card_id }) => card_id));
  return {
    total: cards.size,
    due: rows.filter((row) => isDue(row, practicing.now)).flatMap(({ card_id }) => cards.get(card_id) ?? []),
    unseen: [...cards.values()].filter(({ id }) => !seen.has(id)),
    nextDueAt: rows.find((row) => !isDue(row, practicing.now))?.due_at ?? null,
  };
}
