/** The tables of the slides slice. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { ThemeName } from "./content/themes.ts";

/** A slide deck. It's an outline at first, and then has slides. */
export interface DeckRow extends Versioned {
  id: string;
  course_id: string;
  title: string;
  theme: ThemeName;
  prompt: string;
  /** JSON: the materials that it's written from. */
  material_ids: string;
  /** JSON. Null once the entries have become slides. */
  outline: string | null;
  /** JSON: what was repaired in the outline. */
  repairs: string;
  /** The job that writes the outline or slides, until it's done or stopped. */
  job_id: string | null;
  /** A job deletes it soon after. */
  removed_at: number | null;
}

interface OfDeck {
  id: string;
  course_id: string;
  deck_id: string;
}

/** A slide. Only changes to what it says count as a version. */
export interface SlideRow extends OfDeck, Versioned {
  /** From 0, without gaps. */
  position: number;
  title: string;
  /** JSON: the entry of the outline that it's written from. */
  entry: string;
  /** JSON. Null until it's written. */
  content: string | null;
  /** JSON: the content before the last change, to undo it. */
  previous: string | null;
  /** JSON: what was repaired when it was written. */
  repairs: string;
  locked: 0 | 1;
  /** What the instructor wants changed, which can be empty. Null unless the slide waits to be written. */
  wish: string | null;
}

/** An image for a deck's figures, with its size in pixels. */
export interface ImageRow extends OfDeck, FileColumns {
  width: number;
  height: number;
  added_at: number;
}

/** One of the latest files that were made of a deck. */
export interface ExportRow extends OfDeck {
  job_id: string;
  /** JSON: a `FileReference`. Null until it's ready. */
  file: string | null;
  /** JSON: sentences about what the file leaves out. */
  warnings: string;
}

export interface SlidesTables {
  slide_decks: DeckRow;
  slides: SlideRow;
  slide_images: ImageRow;
  slide_exports: ExportRow;
}

/** All tables, with the columns that contain personal data. */
export const slidesTables: Readonly<Record<keyof SlidesTables, TableFacts>> = {
  slide_decks: { personal: ["updated_by"] },
  slides: { personal: ["updated_by"] },
  slide_images: { personal: [] },
  slide_exports: { personal: [] },
};

export const operation = operationFor<SlidesTables>();
export const job = jobFor<SlidesTables>();
