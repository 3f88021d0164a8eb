import { z } from "zod";
import { pageById, pageFields, pageOf } from "#kernel/declare/paging.ts";
import { courseIdField, isCourseStaff } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { Deck, deckOf } from "./decks.ts";

/** Newest first. */
export const listDecks = operation({
  name: "slides.listDecks",
  summary: "Lists the slide decks of a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(Deck),
  policy: isCourseStaff,
  async handle({ input, db }) {
    const rows = db
      .selectFrom("slide_decks")
      .selectAll()
      .where("course_id", "=", input.courseId)
      .where("removed_at", "is", null);
    const { items, nextCursor } = await pageById(rows, input, "newest first");
    return { items: items.map(deckOf), nextCursor };
  },
});
