/** The tables of the websites slice. In the school's library, `course_id` is empty. */

import { fileColumns } from "#kernel/attachments/file-columns.ts";
import { flag, integer, json, type RowOf, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import {
  type CheckInterval,
  RunCounts,
  type RunMode,
  type VisitOutcome,
  type VisitReason,
  type WebsiteKind,
} from "./schema.ts";

export const inLibrary = "";

/** What a page had when it was fetched. The file is the raw copy, and its type has the charset. */
const pageContentColumns = {
  ...fileColumns,
  /** After redirects. */
  final_url: text,
  etag: text,
  last_modified: text,
  title: text,
  /** Two hashes, both empty if `text` is. `fingerprint` is the same for duplicate pages, and `edition` changes with any edit. */
  fingerprint: text,
  edition: text,
  author: text,
  published_at: integer.orNull,
  language: text,
  license: text,
  topics: textList,
  /** The LIX readability score: higher is harder to read. */
  difficulty: integer.orNull,
  /** The article in Markdown. Empty for sitemaps, feeds, duplicates and pages without one. */
  text: text,
};
export type PageContent = RowOf<typeof pageContentColumns>;

export const websitesTables = declareTables({
  /** An address that someone has added. */
  websites: table({
    columns: {
      id: text,
      course_id: text,
      /** For a course's website that gets its pages from one in the library. */
      library_id: text.orNull,
      url: text,
      kind: text.as<WebsiteKind>(),
      /** Empty until the first run has found one. */
      title: text,
      check_interval: text.as<CheckInterval>(),
      pages_max: integer,
      last_run_id: text.orNull,
      checked_at: integer.orNull,
      /** Null while a run is going on, and if none is planned. */
      next_run_at: integer.orNull,
      created_by: text,
      /** From then on it's hidden, and a job deletes it. */
      removed_at: integer.orNull,
    },
    assistantsMay: "only remove their own",
    key: ["id"],
    indexes: { websites_by_course: ["course_id", "id"], websites_by_next_run: ["next_run_at"] },
    personal: ["created_by"],
    person: { authored: ["created_by"], inView: true },
  }),

  /** The latest copy of an address. Pages without an article are kept too, for conditional requests. */
  web_pages: table({
    columns: {
      id: text,
      course_id: text,
      website_id: text,
      url: text,
      /** The last run that got it. */
      run_id: text,
      fetched_at: integer,
      ...pageContentColumns,
    },
    key: ["id"],
    unique: { web_pages_by_address: ["website_id", "url"] },
    indexes: { web_pages_by_fingerprint: ["course_id", "fingerprint"] },
    personal: [],
  }),

  website_runs: table({
    columns: {
      id: text,
      course_id: text,
      website_id: text,
      mode: text.as<RunMode>(),
      /** The website's address after redirects. Only links below it are followed. */
      start_url: text,
      addresses: integer,
      is_cut: flag,
      counts: json(RunCounts),
      problem: text.as<VisitReason>().orNull,
      started_at: integer,
      ended_at: integer.orNull,
    },
    key: ["id"],
    parent: { table: "websites", column: "website_id" },
    indexes: { website_runs_by_website: ["website_id", "id"] },
    personal: [],
  }),

  /** An address in a run. Those without an outcome are the run's queue, so it continues after a crash. */
  website_visits: table({
    columns: {
      id: text,
      course_id: text,
      run_id: text,
      /** The order in which the run found them, from 0. */
      position: integer,
      url: text,
      outcome: text.as<VisitOutcome>().orNull,
      reason: text.as<VisitReason>().orNull,
      /** An HTTP status, a host, or the address of the original. Can be empty. */
      detail: text,
    },
    key: ["id"],
    parent: { table: "website_runs", column: "run_id" },
    unique: { website_visits_by_run: ["run_id", "position"] },
    personal: [],
  }),

  /** When a student first opened a page, so that it's no longer recommended. */
  web_page_readings: table({
    columns: {
      id: text,
      course_id: text,
      page_id: text,
      person_id: text,
      opened_at: integer,
    },
    key: ["id"],
    unique: { web_page_readings_by_person: ["course_id", "person_id", "page_id"] },
    distributedBy: "course_id",
    personal: ["person_id", "opened_at"],
    person: { theirs: ["person_id"], shown: "Web pages opened", inView: true },
  }),
});

export type WebsitesTables = RowsOf<typeof websitesTables>;
export type WebsitesTable = WebsitesTables["websites"];
export type WebPagesTable = WebsitesTables["web_pages"];
export type WebsiteRunsTable = WebsitesTables["website_runs"];
export type WebsiteVisitsTable = WebsitesTables["website_visits"];

/** Declares an operation with these tables. */
export const operation = operationFor<WebsitesTables>();
/** Declares a job with these tables. */
export const job = jobFor<WebsitesTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<WebsitesTables>();
