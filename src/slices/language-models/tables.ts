/** The tables of the language-models slice. Costs are in millionths of the school's currency. */
import type { FailureKind } from "#engines/language-models/port.ts";
import { flag, integer, json, real, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import { type ModelKind, ModelRules, type ServerKind, type TestState, type TrialOutcome } from "./schema.ts";

/** When a person is erased, the totals of courses and the school stay. */
export const languageModelsTables = declareTables({
  /** The school's chat model and its web search. */
  language_model_servers: table({
    columns: {
      kind: text.as<ServerKind>(),
      url: text,
      /** The model, or the provider of the search. */
      name: text,
      /** See `servers/sealed-key.ts`. */
      sealed_key: text.orNull,
      is_hosted: flag,
      sees_images: flag,
      wait_seconds: integer,
      /** Per million tokens, which is also millionths per token. */
      input_price: real,
      output_price: real,
      /** Null if it's the same as `input_price`. */
      cached_price: real.orNull,
      /** The model's window, if the admin has entered it. */
      context_tokens: integer.orNull,
    },
    key: ["kind"],
    personal: [],
  }),

  /** What the school allows. One row, or none for the defaults. */
  language_model_rules: table({
    columns: {
      id: text,
      rules: json(ModelRules),
    },
    key: ["id"],
    personal: [],
  }),

  /** What a person, a course or (with neither) the school has used in a month. */
  language_model_usage: table({
    columns: {
      id: text,
      /** `2026-10`, in the school's time zone. */
      month: text,
      person_id: text.orNull,
      course_id: text.orNull,
      answers: integer,
      cost: integer,
      /** The last day with an answer, and the number of answers on it. */
      day: text,
      day_answers: integer,
      /** For a course, its number of students when it last paid for a call. */
      students: integer.withDefault(0),
    },
    key: ["id"],
    indexes: {
      language_model_usage_by_person: ["person_id"],
      language_model_usage_by_course: ["course_id"],
      language_model_usage_by_month: ["month", "course_id"],
    },
    personal: ["person_id"],
    person: {
      theirs: ["person_id"],
      shown: "Use of language models",
      leaveOut: ["id", "course_id", "cost", "students"],
      isPrivate: true,
    },
  }),

  /** A request that left the school. It's recorded before it's sent. */
  language_model_requests: table({
    columns: {
      id: text,
      /** It's never shown. */
      person_id: text,
      course_id: text,
      kind: text.as<ServerKind>(),
      host: text,
      name: text,
      purpose: text,
      prompt: text,
      characters: integer,
      removed: integer,
      /** Null unless the school keeps texts. */
      text: text.orNull,
      /** For the tutor, only the day (`calls/private-requests.ts`). */
      sent_at: integer,
    },
    key: ["id"],
    indexes: {
      language_model_requests_by_person: ["person_id"],
      language_model_requests_by_course: ["course_id"],
      language_model_requests_by_time: ["sent_at"],
    },
    personal: ["person_id", "text"],
    person: {
      theirs: ["person_id"],
      shown: { never: "Admins can export a person's data, and must not learn who sent which request." },
      // These rows move in a merge. No account can read its own requests, and if they were deleted, admins would notice which
      // ones disappear.
      whenMerged: "moved",
      isPrivate: true,
    },
  }),

  /** The latest test of a chat model. */
  language_model_tests: table({
    columns: {
      /** Which model exactly: see `modelKey`. */
      model: text,
      /** New for each run. */
      id: text,
      /** Identifies the model in the node's settings, which can be replaced by another with the same name. Empty for other models. */
      fingerprint: text,
      /** `paused`: the model didn't answer, and the test continues later. */
      state: text.as<TestState>(),
      /** Why it's paused, and what the server said. */
      failure: text.as<FailureKind>().orNull,
      detail: text,
      /** Stays the same when a paused test continues. */
      started_at: integer,
      ended_at: integer.orNull,
      /** The model's window, if its server said. */
      context_tokens: integer.orNull,
    },
    key: ["model"],
    personal: [],
  }),

  /** How a chat model did in the trial of one ability. */
  language_model_trials: table({
    columns: {
      model: text,
      ability: text,
      /** The version of the trial. A result with another version counts until it's replaced. */
      version: integer,
      outcome: text.as<TrialOutcome>(),
      /** The number of cases that were tried. */
      tried: integer,
      /** A sentence for each case that went wrong. */
      mistakes: textList,
      /** The model's time for all cases, without waiting in the queue. */
      duration_ms: integer,
    },
    key: ["model", "ability"],
    personal: [],
  }),

  /** A GGUF file that the school wants on its machines. `engines/model-files/port.ts` explains where it comes from. */
  language_model_files: table({
    columns: {
      /** The name that it was pulled by, or its model's `adapterId`. */
      id: text,
      kind: text.as<ModelKind | "adapter">(),
      /** What people call it. */
      label: text,
      repository: text,
      /** In the repository or the model folder. Empty for an adapter, which is a blob. */
      path: text,
      revision: text,
      sha256: text,
      bytes: integer,
      /** At least one machine has had all of it. */
      is_ready: flag,
      /** At most one of each kind, and none while a server of that kind is saved. */
      is_used: flag,
      /** It will be used when it's ready. At most one of each kind. */
      is_next: flag,
      requested_at: integer,
    },
    key: ["id"],
    personal: [],
  }),

  /** A machine that doesn't have all of a file yet. */
  language_model_downloads: table({
    columns: {
      file_id: text,
      machine_id: text,
      /** Its name. */
      machine: text,
      bytes_done: integer,
      problem: text.orNull,
      reported_at: integer,
    },
    key: ["file_id", "machine_id"],
    personal: [],
  }),
});

export type LanguageModelsTables = RowsOf<typeof languageModelsTables>;
export type ModelServersTable = LanguageModelsTables["language_model_servers"];
export type ModelUsageTable = LanguageModelsTables["language_model_usage"];
export type ModelRequestsTable = LanguageModelsTables["language_model_requests"];
export type ModelTestsTable = LanguageModelsTables["language_model_tests"];
export type ModelTrialsTable = LanguageModelsTables["language_model_trials"];
export type ModelFilesTable = LanguageModelsTables["language_model_files"];

/** Declares an operation with these tables. */
export const operation = operationFor<LanguageModelsTables>();

/** Declares a job with these tables. */
export const job = jobFor<LanguageModelsTables>();
