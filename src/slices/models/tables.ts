/** The tables of the models slice. Costs are in millionths of the school's currency. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Consent, ServerKind } from "./schema.ts";

/** The school's chat model and its web search. */
export interface ModelServersTable {
  kind: ServerKind;
  url: string;
  /** The model, or the provider of the search. */
  name: string;
  /** See `servers/sealed-key.ts`. */
  sealed_key: string | null;
  is_hosted: number;
  sees_images: number;
  wait_seconds: number;
  /** Per million tokens, which is also millionths per token. */
  input_price: number;
  output_price: number;
}

/** What the school allows. One row, or none for the defaults. */
export interface ModelRulesTable {
  id: string;
  /** `ModelRules` as JSON. */
  rules: string;
}

/** What a person allows. No row means everything that the school allows. */
export interface ModelConsentsTable {
  person_id: string;
  consent: Consent;
}

/** What a person, a course or (with neither) the school has used in a month. */
export interface ModelUsageTable {
  id: string;
  /** `2026-10`, in the school's time zone. */
  month: string;
  person_id: string | null;
  course_id: string | null;
  answers: number;
  cost: number;
  /** The last day with an answer, and the number of answers on it. */
  day: string;
  day_answers: number;
}

/** A request that left the school. It's recorded before it's sent. */
export interface ModelRequestsTable {
  id: string;
  /** Only for erasing. It's never shown. */
  person_id: string;
  course_id: string;
  kind: ServerKind;
  host: string;
  name: string;
  purpose: string;
  prompt: string;
  characters: number;
  removed: number;
  /** Null unless the school keeps texts. */
  text: string | null;
  sent_at: number;
}

export interface ModelsTables {
  model_servers: ModelServersTable;
  model_rules: ModelRulesTable;
  model_consents: ModelConsentsTable;
  model_usage: ModelUsageTable;
  model_requests: ModelRequestsTable;
}

/** All tables, with the columns that contain personal data. */
export const modelsTables: Readonly<Record<keyof ModelsTables, TableFacts>> = {
  model_servers: { personal: [] },
  model_rules: { personal: [] },
  model_consents: { personal: ["person_id", "consent"] },
  model_usage: { personal: ["person_id"] },
  model_requests: { personal: ["person_id", "text"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<ModelsTables>();
