/** The tables of the language-models slice. Costs are in millionths of the school's currency. */
import type { FailureKind } from "#engines/chat/port.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Consent, ModelKind, ServerKind, TestState, TrialOutcome } from "./schema.ts";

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

/** Refusals from before the consent slice. Nothing adds to it anymore (`rules/purposes.ts`). */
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
  /** It's never shown. */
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
  /** For the tutor, only the day (`calls/private-requests.ts`). */
  sent_at: number;
}

/** The latest test of a chat model. */
export interface ModelTestsTable {
  /** Which model exactly: see `modelKey`. */
  model: string;
  /** New for each run. */
  id: string;
  /** For the model in the node's settings, which can change and keep its name. Otherwise empty. */
  fingerprint: string;
  /** `paused`: the model didn't answer, and the test continues later. */
  state: TestState;
  /** Why it's paused, and what the server said. */
  failure: FailureKind | null;
  detail: string;
  /** Stays the same when a paused test continues. */
  started_at: number;
  ended_at: number | null;
}

/** How a chat model did in the trial of one ability. */
export interface ModelTrialsTable {
  model: string;
  ability: string;
  /** Of the trial. A result with another version counts until it's replaced. */
  version: number;
  outcome: TrialOutcome;
  /** The number of cases that were tried. */
  tried: number;
  /** A JSON list with a sentence for each case that went wrong. */
  mistakes: string;
  /** The model's time for all cases, without waiting in the queue. */
  duration_ms: number;
}

/** A GGUF file that the school wants on its machines. `engines/model-files/port.ts` explains where it comes from. */
export interface ModelFilesTable {
  /** The name that it was pulled by, or its model's `adapterId`. */
  id: string;
  kind: ModelKind | "adapter";
  /** What people call it. */
  label: string;
  repository: string;
  /** In the repository or the model folder. Empty for an adapter, which is a blob. */
  path: string;
  revision: string;
  sha256: string;
  bytes: number;
  /** At least one machine has had all of it. */
  is_ready: number;
  /** At most one of each kind, and none while a server of that kind is saved. */
  is_used: number;
  /** It will be used when it's ready. At most one of each kind. */
  is_next: number;
  requested_at: number;
}

/** A machine that doesn't have all of a file yet. */
export interface ModelDownloadsTable {
  file_id: string;
  machine_id: string;
  /** Its name. */
  machine: string;
  bytes_done: number;
  problem: string | null;
  reported_at: number;
}

export interface LanguageModelsTables {
  language_model_servers: ModelServersTable;
  language_model_rules: ModelRulesTable;
  language_model_consents: ModelConsentsTable;
  language_model_usage: ModelUsageTable;
  language_model_requests: ModelRequestsTable;
  language_model_tests: ModelTestsTable;
  language_model_trials: ModelTrialsTable;
  language_model_files: ModelFilesTable;
  language_model_downloads: ModelDownloadsTable;
}

/** All tables, with the columns that contain personal data. */
export const languageModelsTables: Readonly<Record<keyof LanguageModelsTables, TableFacts>> = {
  language_model_servers: { personal: [] },
  language_model_rules: { personal: [] },
  language_model_consents: { personal: ["person_id", "consent"] },
  language_model_usage: { personal: ["person_id"] },
  language_model_requests: { personal: ["person_id", "text"] },
  language_model_tests: { personal: [] },
  language_model_trials: { personal: [] },
  language_model_files: { personal: [] },
  language_model_downloads: { personal: [] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<LanguageModelsTables>();

/** Declares a job with these tables. */
export const job = jobFor<LanguageModelsTables>();
