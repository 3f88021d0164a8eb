import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { dayMs } from "#base/time-units.ts";
import { isSlide } from "#shared/place-address.ts";
import { courseIdField, idField } from "#slices/courses/api.ts";
import { openExtracts } from "../extracts/extracts.ts";
import { practicesInCourse } from "../policy.ts";
import { loadCatalog } from "../questions/catalog.ts";
import { practicingOf } from "../rounds/rounds.ts";
import { CardRating, Passage } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadDeck, ownCards, reviewsOf, sessionLength } from "./deck.ts";
import { loadScheduler } from "./schedule.ts";

const Flashcard = z
  .object({
    cardId: z.string(),
    term: z.string(),
    meaning: z.string().meta({ description: "Markdown." }),
    passage: Passage,
    slide: z
      .object({ materialId: z.string(), place: z.string() })
      .nullable()
      .meta({ description: "The slide that defines it, for its back." }),
    isAutomatic: z
      .boolean()
      .meta({ description: "Whether it was made from the materials, and no instructor has reviewed it." }),
    isNew: z.boolean(),
    intervals: z
      .array(z.object({ rating: CardRating, days: z.int() }))
      .meta({ description: "When it comes back." }),
  })
  .meta({ id: "Flashcard" });

export const getCards = operation({
  name: "practice.getCards",
  summary: "Gets your next flashcards in a course: those that are due, then new ones.",
  kind: "read",
  underView: "closed",
  input: z.strictObject({
    courseId: courseIdField,
    skillId: idField("a topic, for its cards only").optional(),
  }),
  output: z.object({
    cards: z.array(Flashcard),
    nextDueAt: z
      .int()
      .nullable()
      .meta({ description: "Of the cards that aren't due yet, in milliseconds UTC." }),
  }),
  policy: practicesInCourse,
  prepare: loadScheduler,
  async handle(context) {
    const { db, now, facts: schedule } = context;
    const practicing = practicingOf(db, context);
    const { due, unseen, nextDueAt } = await loadDeck(practicing, await loadCatalog(practicing));
    const cards = [];
    const { skillId } = context.input;
    const session = [...due, ...unseen]
      .filter((card) => skillId === undefined || card.skillId === skillId)
      .slice(0, sessionLength);
    for (const card of await openExtracts(db, practicing.courseId, session)) {
      const { content, passage } = card;
      const row = await ownCards(practicing)
        .select("reviews")
        .where("card_id", "=", card.id)
        .executeTakeFirst();
      const dueAt = schedule(reviewsOf(row), exactTime(now));
      const intervals = CardRating.options.map((rating) => ({
        rating,
        days: Math.max(1, Math.round((dueAt[rating] - exactTime(now)) / dayMs)),
      }));
      cards.push({
        cardId: card.id,
        term: card.prompt,
        meaning: content,
        passage,
        slide: isSlide(card.place) ? { materialId: card.materialId, place: card.place } : null,
        isAutomatic: card.status === "automatic",
        isNew: !row,
        intervals,
      });
    }
    return { cards, nextDueAt };
  },
});
