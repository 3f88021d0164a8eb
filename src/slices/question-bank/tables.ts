/** The tables of the question-bank slice. */

import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { generationTables } from "./generation/tables.ts";
import { itemImportTables } from "./imports/tables.ts";
import { ItemContent, type ItemType } from "./item/content.ts";
import type { Difficulty } from "./schema.ts";

export const questionBankTables = declareTables({
  /** A question in a course's bank: where it's filed, and what lists need from its newest version. */
  items: table({
    columns: {
      id: text,
      course_id: text,
      type: text.as<ItemType>(),
      /** If empty, the excerpt is shown. */
      title: text,
      excerpt: text,
      /** The path, with a line break before and after each name. */
      category: text,
      /** In lower case, joined like the category. */
      tags: text,
      difficulty: text.as<Difficulty>(),
      hundredths: integer,
      fingerprint: text,
      archived_at: integer.orNull,
      version: integer,
      updated_by: text,
      updated_at: integer,
      /** The folded title, text and answers. */
      search_key: text,
      /** Whether its author has yet to see how its mathematical keys are read. See `bank/keys-to-review.ts`. */
      needs_key_review: flag.withDefault(false),
    },
    key: ["id"],
    indexes: {
      items_by_course: ["course_id", "id"],
      // Only the start of the category, because PostgreSQL limits the size of a key.
      items_by_category: { expression: "course_id, substr(category, 1, 200)" },
      items_by_fingerprint: ["course_id", "fingerprint"],
    },
    personal: ["updated_by"],
    person: { authored: ["updated_by"], inView: true },
  }),

  /** The content of an item at one time. It never changes, and is only deleted with its course. */
  item_versions: table({
    columns: {
      /** The item's id, a slash and the version. */
      id: text,
      course_id: text,
      item_id: text,
      version: integer,
      created_by: text,
      created_at: integer,
      content: json(ItemContent),
    },
    key: ["id"],
    indexes: { item_versions_by_item: ["item_id", "version"], item_versions_by_course: ["course_id"] },
    personal: ["created_by"],
    person: { authored: ["created_by"], inView: true },
  }),

  /** An image that the items of a course can show. */
  item_images: table({
    columns: {
      course_id: text,
      image_id: text,
      ...fileColumns,
      /** Null once a version shows it. */
      expires_at: integer.orNull,
    },
    key: ["course_id", "image_id"],
    indexes: { item_images_by_expiry: ["expires_at"] },
    personal: [],
  }),

  ...generationTables,

  ...itemImportTables,
});

export type QuestionBankTables = RowsOf<typeof questionBankTables>;
export type ItemsTable = QuestionBankTables["items"];
export type ItemImagesTable = QuestionBankTables["item_images"];

/** Declares an operation with these tables. */
export const operation = operationFor<QuestionBankTables>();
/** Declares a job with these tables. */
export const job = jobFor<QuestionBankTables>();
