/** The tables of the slides slice. */

import { z } from "zod";
import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text, textList, versioned } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { Outline, OutlineEntry } from "./content/outline.ts";
import { Slide, SlideRepair } from "./content/slide.ts";
import type { ThemeName } from "./content/themes.ts";

const ofDeckColumns = { id: text, course_id: text, deck_id: text };

export const slidesTables = declareTables({
  /** A slide deck. It's an outline at first, and then has slides. */
  slide_decks: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      theme: text.as<ThemeName>(),
      prompt: text,
      /** The materials that it's written from. */
      material_ids: textList,
      /** Null once the entries have become slides. */
      outline: json(Outline).orNull,
      /** What was repaired in the outline. */
      repairs: json(z.array(SlideRepair)),
      /** The job that writes the outline or slides, until it's done or stopped. */
      job_id: text.orNull,
      /** A job deletes it soon after. */
      removed_at: integer.orNull,
      ...versioned,
    },
    assistantsMay: "only remove their own",
    key: ["id"],
    indexes: { slide_decks_by_course: ["course_id", "id"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** A slide. Only changes to what it says count as a version. */
  slides: table({
    columns: {
      ...ofDeckColumns,
      /** From 0, without gaps. */
      position: integer,
      title: text,
      /** The entry of the outline that it's written from. */
      entry: json(OutlineEntry),
      /** Null until it's written. */
      content: json(Slide).orNull,
      /** The content before the last change, to undo it. */
      previous: json(Slide).orNull,
      /** What was repaired when it was written. */
      repairs: json(z.array(SlideRepair)),
      locked: flag,
      /** What the instructor wants changed, which can be empty. Null unless the slide waits to be written. */
      wish: text.orNull,
      ...versioned,
    },
    key: ["id"],
    indexes: { slides_by_course: ["course_id", "id"], slides_by_deck: ["deck_id", "position"] },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** An image for a deck's figures, with its size in pixels. */
  slide_images: table({
    columns: {
      ...ofDeckColumns,
      ...fileColumns,
      width: integer,
      height: integer,
      added_at: integer,
    },
    key: ["id"],
    indexes: { slide_images_by_course: ["course_id", "id"], slide_images_by_deck: ["deck_id", "id"] },
    personal: [],
  }),

  /** One of the latest files that were made of a deck. */
  slide_exports: table({
    columns: {
      ...ofDeckColumns,
      job_id: text,
      /** Null until it's ready. */
      file: json(FileReference).orNull,
      /** Sentences about what the file leaves out. */
      warnings: textList,
    },
    key: ["id"],
    parent: { table: "slide_decks", column: "deck_id" },
    indexes: { slide_exports_by_deck: ["deck_id", "id"] },
    personal: [],
  }),
});

export type SlidesTables = RowsOf<typeof slidesTables>;
export type DeckRow = SlidesTables["slide_decks"];
export type SlideRow = SlidesTables["slides"];
export type ImageRow = SlidesTables["slide_images"];

export const operation = operationFor<SlidesTables>();
export const job = jobFor<SlidesTables>();
