/** The tables of imports. */
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { ItemFidelity, ItemFormat } from "../formats/format.ts";

/** A file of questions for a course's bank. */
export interface ItemImportsTable extends ImportColumns {
  course_id: string;
  /** Null until the file is read. */
  format: ItemFormat | null;
  total: number;
  exact: number;
  degraded: number;
  refused: number;
  duplicates: number;
  adds_duplicates: number;
  /** For questions without a category: a path as JSON. */
  category: string;
  /** The position of the last line that was applied. */
  applied_to: number;
  added: number;
}

/** One question of the file. */
export interface ItemImportLinesTable extends ImportLineColumns {
  outcome: ItemFidelity;
  place: string;
  title: string;
  /** Sentences as JSON. */
  notes: string;
  is_duplicate: number;
  /** Set once it's in the bank. */
  item_id: string | null;
  /** `NewItem` as JSON. Null if it's refused, and once it's in the bank. */
  item: string | null;
}
