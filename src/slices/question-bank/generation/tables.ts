/** The tables of generated questions. */
import type { NoModelReason } from "#slices/language-models/api.ts";
import type { DraftState } from "./schema.ts";

/** A request for questions about some materials. */
export interface ItemGenerationsTable {
  id: string;
  course_id: string;
  title: string;
  /** JSON. */
  material_ids: string;
  topic: string;
  uses_model: 0 | 1;
  wanted: number;
  /** A count for each `Flaw`, as JSON. */
  dropped: string;
  no_model_reason: NoModelReason | null;
  /** Null unless drafts are being written. */
  job_id: string | null;
  updated_at: number;
}

/** A generated question. Quizzes only draw from `items`, so they can't reach it until someone accepts it. */
export interface ItemDraftsTable {
  id: string;
  course_id: string;
  generation_id: string;
  position: number;
  state: DraftState;
  /** `NewItem` as JSON. */
  item: string;
  /** `DraftSource` as JSON. */
  source: string;
  /** `Asked` as JSON. Edits don't change it. */
  asked: string;
  model: string | null;
  /** Stays if accepting is undone, so that accepting again adds no copy. */
  item_id: string | null;
}
