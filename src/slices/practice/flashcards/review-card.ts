import { z } from "zod";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { practicesInCourse } from "../policy.ts";
import { loadCatalog } from "../questions/catalog.ts";
import { practicingOf } from "../rounds/rounds.ts";
import { CardRating } from "../schema.ts";
import { operation } from "../tables.ts";
import { isDue, ownCards, reviewsOf } from "./deck.ts";
import { loadScheduler } from "./schedule.ts";

/** Older reviews hardly affect the schedule. */
const reviewsMax = 50;

/** A card that isn't due stays as it is, so a review that arrives twice counts once. Ratings aren't evidence of skill. */
export const reviewCard = operation({
  name: "practice.reviewCard",
  summary: "Says how well you remembered a flashcard, which decides when it comes back.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, cardId: idField("the flashcard"), rating: CardRating }),
  output: z.object({ dueAt: z.int().meta({ description: "Milliseconds UTC." }) }),
  policy: practicesInCourse,
  async prepare({ read, services: { slices }, ...call }) {
    const [card] = await read(async (db) => {
      const catalog = await loadCatalog(practicingOf(db, { ...call, slices }));
      return catalog.cards([call.input.cardId]);
    });
    if (card === undefined) throw new Refusal("not_found", "This flashcard is no longer in the course.");
    return loadScheduler();
  },
  async handle({ input: { courseId, cardId, rating }, facts: schedule, actor, tx, now, skipAudit }) {
    const { personId: studentId } = personOf(actor);
    skipAudit();
    const row = await ownCards({ db: tx, courseId, studentId })
      .selectAll()
      .where("card_id", "=", cardId)
      .executeTakeFirst();
    if (row !== undefined && !isDue(row, now)) return { dueAt: row.due_at };
    const earlier = reviewsOf(row);
    const changes = {
      reviews: [...earlier, { at: now, rating }].slice(-reviewsMax),
      reviewed_at: now,
      due_at: Math.max(now + dayMs, schedule(earlier, now)[rating]),
    };
    await tx
      .insertInto("practice_cards")
      .values({ course_id: courseId, person_id: studentId, card_id: cardId, ...changes })
      .onConflict((conflict) => conflict.columns(["course_id", "person_id", "card_id"]).doUpdateSet(changes))
      .execute();
    return { dueAt: changes.due_at };
  },
});
