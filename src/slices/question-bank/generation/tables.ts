/** The tables of generated questions. */

import { z } from "zod";
import { flag, integer, json, text, textList } from "#kernel/declare/column.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { NoModelReason } from "#slices/language-models/api.ts";
import { NewItem } from "../schema.ts";
import { Asked } from "../stored-values.ts";
import { DraftSource, type DraftState } from "./schema.ts";

export const generationTables = declareTables({
  /** A request for questions about some materials. */
  item_generations: table({
    columns: {
      id: text,
      course_id: text,
      title: text,
      material_ids: textList,
      topic: text,
      uses_model: flag,
      wanted: integer,
      /** A count for each `Flaw`. */
      dropped: json(z.record(z.string(), z.number())),
      no_model_reason: text.as<NoModelReason>().orNull,
      /** Null unless drafts are being written. */
      job_id: text.orNull,
      updated_at: integer,
    },
    key: ["id"],
    indexes: { item_generations_by_course: ["course_id", "id"] },
    personal: [],
  }),

  /** A generated question. Quizzes only draw from `items`, so they can't reach it until someone accepts it. */
  item_drafts: table({
    columns: {
      id: text,
      course_id: text,
      generation_id: text,
      position: integer,
      state: text.as<DraftState>(),
      model: text.orNull,
      /** Stays if accepting is undone, so that accepting again adds no copy. */
      item_id: text.orNull,
      /** The question as it was first written, to recognize repeats. Editing the draft doesn't change this. */
      asked: json(Asked),
      item: json(NewItem),
      source: json(DraftSource),
    },
    key: ["id"],
    indexes: {
      item_drafts_by_course: ["course_id", "id"],
      item_drafts_by_generation: ["generation_id", "state"],
    },
    personal: [],
  }),
});

type GenerationTables = RowsOf<typeof generationTables>;
export type ItemGenerationsTable = GenerationTables["item_generations"];
export type ItemDraftsTable = GenerationTables["item_drafts"];
