/** Copies decks with a course, without their exported files, and deletes them with it. */

import type { Kysely } from "kysely";
import { z } from "zod";
import { type CopyStep, courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { requireUnchanged } from "#kernel/imports/portable-part.ts";
import { reset, rowSchema } from "#kernel/schema/row-schema.ts";
import { slidesMax } from "./content/slide.ts";
import { ThemeName } from "./content/themes.ts";
import { deckSubject } from "./contributions.ts";
import { discardDeck, dropSomeOfDeck } from "./deck/remove-deck.ts";
import { deckImages, imageBytesMax, imagesMax } from "./images/images.ts";
import type { SlidesTables } from "./tables.ts";
import { slidesTables } from "./tables.ts";

const part = coursePartFor<SlidesTables>();
const decksOf = (db: Kysely<SlidesTables>, courseId: string) =>
  db.selectFrom("slide_decks").where("course_id", "=", courseId).where("removed_at", "is", null);
const copiedBy = ({ by, now }: CopyStep<SlidesTables>) => ({ updated_by: by, updated_at: now });

const decks = part({
  choice: "slides",
  isItem: true,
  // An outline can be large.
  rowsEach: 40,
  read: ({ db, courseId }) => decksOf(db, courseId).selectAll().orderBy("id").execute(),
  idOf: (row) => row.id,
  portable: {
    name: "deck",
    schema: rowSchema(slidesTables.slide_decks, {
      theme: ThemeName,
      prompt: z.string().max(2_000),
      job_id: reset(null),
      removed_at: reset(null),
    }),
    max: 1_000,
    titleOf: (row) => row.title,
    path: deckSubject.path,
    async remove(step, id) {
      const row = await decksOf(step.tx, step.courseId).selectAll().where("id", "=", id).executeTakeFirst();
      requireUnchanged(row);
      if (row !== undefined) await discardDeck(step, row);
    },
  },
  async write(step, rows) {
    const { tx, courseId, newIdOf, relinked } = step;
    for (const row of rows)
      await tx
        .insertInto("slide_decks")
        .values({
          ...row,
          ...copiedBy(step),
          id: newIdOf(row.id),
          course_id: courseId,
          material_ids: relinked(row.material_ids),
          outline: relinked(row.outline),
          job_id: null,
        })
        .execute();
  },
});

const images = part({
  choice: "slides",
  read: ({ db, courseId }) => deckImages.list(db, { deck_id: decksOf(db, courseId).select("id") }),
  idOf: (row) => row.id,
  portable: {
    name: "deck_images",
    schema: rowSchema(slidesTables.slide_images, {
      media_type: z.string().startsWith("image/"),
      bytes: z.int().max(imageBytesMax),
      width: z.int().min(1),
      height: z.int().min(1),
    }),
    max: imagesMax,
    owners: ["deck"],
    ownerOf: (row) => row.deck_id,
  },
  async write(step, rows) {
    for (const row of rows)
      await deckImages.insert(step, {
        ...row,
        id: step.newIdOf(row.id),
        course_id: step.courseId,
        deck_id: step.newIdOf(row.deck_id),
      });
  },
});

const slides = part({
  choice: "slides",
  read: ({ db, courseId }) =>
    db
      .selectFrom("slides")
      .selectAll()
      .where("deck_id", "in", decksOf(db, courseId).select("id"))
      .orderBy("id")
      .execute(),
  idOf: (row) => row.id,
  portable: {
    name: "slides",
    schema: rowSchema(slidesTables.slides, { previous: reset(null), wish: reset(null) }),
    max: slidesMax,
    owners: ["deck"],
    ownerOf: (row) => row.deck_id,
    nameOf: (row) => String(row.position),
  },
  async write(step, rows) {
    const { tx, courseId, newIdOf, relinked } = step;
    for (const row of rows)
      await tx
        .insertInto("slides")
        .values({
          ...row,
          ...copiedBy(step),
          id: newIdOf(row.id),
          course_id: courseId,
          deck_id: newIdOf(row.deck_id),
          entry: relinked(row.entry),
          content: relinked(row.content),
          previous: null,
          wish: null,
        })
        .execute();
  },
});

export const slidesLife = courseLifeFor<SlidesTables>()({
  parts: [decks, images, slides],
  async purge(step, courseId) {
    const deck = await step.tx
      .selectFrom("slide_decks")
      .select("id")
      .where("course_id", "=", courseId)
      .limit(1)
      .executeTakeFirst();
    if (deck !== undefined) await dropSomeOfDeck(step, deck.id);
    return deck !== undefined;
  },
  async bytes(db, courseIds) {
    const rows = await db
      .selectFrom("slide_images")
      .select((each) => ["course_id", each.fn.sum("bytes").as("bytes")])
      .where("course_id", "in", courseIds)
      .groupBy("course_id")
      .execute();
    return new Map(rows.map((row) => [row.course_id, { taught: Number(row.bytes), submitted: 0 }]));
  },
});
