/** The tables of the question-bank slice. */

import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { ItemDraftsTable, ItemGenerationsTable } from "./generation/tables.ts";
import type { ItemImportLinesTable, ItemImportsTable } from "./imports/tables.ts";
import type { ItemType } from "./item/content.ts";
import type { Difficulty } from "./schema.ts";

/** A question in a course's bank: where it's filed, and what lists need from its newest version. */
export interface ItemsTable {
  id: string;
  course_id: string;
  type: ItemType;
  /** If empty, the excerpt is shown. */
  title: string;
  excerpt: string;
  /** The path, with a line break before and after each name. */
  category: string;
  /** In lower case, joined like the category. */
  tags: string;
  difficulty: Difficulty;
  hundredths: number;
  /** The folded title, text and answers. */
  search_key: string;
  fingerprint: string;
  archived_at: number | null;
  version: number;
  updated_by: string;
  updated_at: number;
}

/** The content of an item at one time. It never changes, and is only deleted with its course. */
export interface ItemVersionsTable {
  /** The item's id, a slash and the version. */
  id: string;
  course_id: string;
  item_id: string;
  version: number;
  /** `ItemContent` as JSON. */
  content: string;
  created_by: string;
  created_at: number;
}

/** An image that the items of a course can show. */
export interface ItemImagesTable extends FileColumns {
  course_id: string;
  image_id: string;
  /** Null once a version shows it. */
  expires_at: number | null;
}

export interface QuestionBankTables {
  items: ItemsTable;
  item_versions: ItemVersionsTable;
  item_images: ItemImagesTable;
  item_generations: ItemGenerationsTable;
  item_drafts: ItemDraftsTable;
  item_imports: ItemImportsTable;
  item_import_lines: ItemImportLinesTable;
}

/** All tables, with the columns that contain personal data. */
export const questionBankTables: Readonly<Record<keyof QuestionBankTables, TableFacts>> = {
  items: { personal: ["updated_by"] },
  item_versions: { personal: ["created_by"] },
  item_images: { personal: [] },
  item_generations: { personal: [] },
  item_drafts: { personal: [] },
  item_imports: { personal: ["made_by", "applied_by"] },
  item_import_lines: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<QuestionBankTables>();
/** Declares a job with these tables. */
export const job = jobFor<QuestionBankTables>();
