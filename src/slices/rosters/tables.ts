/** The tables of the rosters slice. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { Kind, Outcome } from "./schema.ts";

/** The id that something has in the school's information system. After a merge, a person can have several. */
export interface ExternalIdsTable {
  id: string;
  kind: Kind;
  external_id: string;
  /** The id of the term, course or enrollment. Null for a person. */
  record_id: string | null;
  /** Of a person or an enrollment. */
  person_id: string | null;
  /** Of a course or an enrollment. */
  course_id: string | null;
  /** Its fields in the last roster that had it, as JSON. Null if none had, and then no roster removes it. */
  synced: string | null;
}

/** A OneRoster file, and what it changes. */
export interface RosterSyncsTable extends ImportColumns {
  rows_read: number;
  rows_applied: number;
  adds: number;
  changes: number;
  kept: number;
  removals: number;
  invalid: number;
  /** Records that need nothing. They have no line, because most are like that. */
  unchanged: number;
  /** Those among the removals that are people, and how many people and enrollments earlier rosters have left active. */
  people_removed: number;
  people_before: number;
  enrollments_before: number;
  by_mail: 0 | 1;
  /** 1 if new classes of one course become its sections. Missing during the upgrade that adds it. */
  combines_classes?: 1 | null;
}

export interface RosterSyncLinesTable extends ImportLineColumns {
  outcome: Outcome;
  kind: Kind;
  /** Null if it's missing from the file. */
  line: number | null;
  external_id: string;
  /** What people call it, and for a person their address. An enrollment has its person's. */
  name: string;
  email: string;
  person_id: string | null;
  /** What changes, or why nothing does. */
  reason: string | null;
  /** A `Plan` as JSON. Null if there is nothing to apply. */
  plan: string | null;
}

export interface RostersTables {
  external_ids: ExternalIdsTable;
  roster_syncs: RosterSyncsTable;
  roster_sync_lines: RosterSyncLinesTable;
}

/** All tables, with the columns that contain personal data. */
export const rostersTables: Readonly<Record<keyof RostersTables, TableFacts>> = {
  external_ids: { personal: ["person_id", "external_id", "synced"] },
  roster_syncs: { personal: ["made_by", "applied_by"] },
  roster_sync_lines: { personal: ["person_id", "external_id", "name", "email", "reason", "plan"] },
};

/** Declares an operation with these tables. */
export const operation = operationFor<RostersTables>();
