/** The tables of the websites slice. In the school's library, `course_id` is empty. */
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { CheckInterval, RunMode, VisitOutcome, VisitReason, WebsiteKind } from "./schema.ts";

export const inLibrary = "";

/** An address that someone has added. */
export interface WebsitesTable {
  id: string;
  course_id: string;
  /** For a course's website that gets its pages from one in the library. */
  library_id: string | null;
  url: string;
  kind: WebsiteKind;
  /** Empty until the first run has found one. */
  title: string;
  check_interval: CheckInterval;
  pages_max: number;
  last_run_id: string | null;
  checked_at: number | null;
  /** Null while a run is going on, and if none is planned. */
  next_run_at: number | null;
  created_by: string;
  /** From then on it's hidden, and a job deletes it. */
  removed_at: number | null;
}

/** What a page had when it was fetched. The file is the raw copy, and its type has the charset. */
export interface PageContent extends FileColumns {
  /** After redirects. */
  final_url: string;
  etag: string;
  last_modified: string;
  title: string;
  /** The article in Markdown. Empty for sitemaps, feeds, duplicates and pages without one. */
  text: string;
  /** These two are empty if `text` is. The first is the same for duplicates, the second changes with any edit. */
  fingerprint: string;
  edition: string;
  author: string;
  published_at: number | null;
  language: string;
  license: string;
  /** A JSON list. */
  topics: string;
  /** LIX. */
  difficulty: number | null;
}

/** The latest copy of an address. Pages without an article are kept too, for conditional requests. */
export interface WebPagesTable extends PageContent {
  id: string;
  course_id: string;
  website_id: string;
  url: string;
  /** The last run that got it. */
  run_id: string;
  fetched_at: number;
}

export interface WebsiteRunsTable {
  id: string;
  course_id: string;
  website_id: string;
  mode: RunMode;
  /** The website's address after redirects. Only links below it are followed. */
  start_url: string;
  addresses: number;
  is_cut: 0 | 1;
  /** `RunCounts` as JSON. */
  counts: string;
  problem: VisitReason | null;
  started_at: number;
  ended_at: number | null;
}

/** An address in a run. Those without an outcome are the run's queue, so it continues after a crash. */
export interface WebsiteVisitsTable {
  id: string;
  course_id: string;
  run_id: string;
  /** The order in which the run found them, from 0. */
  position: number;
  url: string;
  outcome: VisitOutcome | null;
  reason: VisitReason | null;
  /** An HTTP status, a host, or the address of the original. Can be empty. */
  detail: string;
}

/** When a student first opened a page, so that it's no longer recommended. */
export interface WebPageReadingsTable {
  id: string;
  course_id: string;
  page_id: string;
  person_id: string;
  opened_at: number;
}

export interface WebsitesTables {
  websites: WebsitesTable;
  web_pages: WebPagesTable;
  website_runs: WebsiteRunsTable;
  website_visits: WebsiteVisitsTable;
  web_page_readings: WebPageReadingsTable;
}

/** All tables, with the columns that contain personal data. */
export const websitesTables: Readonly<Record<keyof WebsitesTables, TableFacts>> = {
  websites: { personal: ["created_by"] },
  web_pages: { personal: [] },
  website_runs: { personal: [] },
  website_visits: { personal: [] },
  web_page_readings: { personal: ["person_id", "opened_at"], distributedBy: "course_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<WebsitesTables>();
/** Declares a job with these tables. */
export const job = jobFor<WebsitesTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<WebsitesTables>();
