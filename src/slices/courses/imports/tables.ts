/** The tables of imports of members. */

import type { CourseRole } from "#contributions/membership.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { ImportColumns, ImportLineColumns } from "#kernel/imports/tables.ts";
import type { MemberImportOutcome } from "./schema.ts";

/** An import of members, with its progress. */
export interface MemberImportsTable extends ImportColumns {
  course_id: string;
  /** The group set for the file's groups, or null. */
  group_set_id: string | null;
  remove_missing: 0 | 1;
  invite_unknown: 0 | 1;
  by_mail: 0 | 1;
  rows_read: number;
  rows_applied: number;
  adds: number;
  changes: number;
  same: number;
  kept: number;
  removals: number;
  unknown: number;
  invalid: number;
  new_groups: number;
  invited: number;
  /** People in the course when the file was compared. */
  members: number;
}

export interface MemberImportRowsTable extends ImportLineColumns {
  line: number | null;
  outcome: MemberImportOutcome;
  person_id: string | null;
  name: string;
  email: string;
  student_number?: string | null | undefined;
  /** The person's new role and group. */
  role: CourseRole | null;
  group_name: string | null;
  /** What the file said, to compare it with the next one. */
  said_role: CourseRole | null;
  said_group: string | null;
  /** Their names. Missing during the upgrade that adds it. */
  sections?: string | null | undefined;
  reason: string | null;
}

/** What the last import said about a member. */
export interface ImportedMembersTable {
  course_id: string;
  person_id: string;
  import_id: string;
  role: CourseRole;
  group_name: string | null;
  /** Their names. Missing during the upgrade that adds it. */
  sections?: string | null | undefined;
  /** 1 if an import removed the person. */
  removed: 0 | 1;
}

export interface MemberImportTables {
  roster_imports: MemberImportsTable;
  roster_import_rows: MemberImportRowsTable;
  course_roster: ImportedMembersTable;
}

export const memberImportTables: Readonly<Record<keyof MemberImportTables, TableFacts>> = {
  roster_imports: { personal: ["made_by", "applied_by", "file_name"] },
  roster_import_rows: { personal: ["person_id", "name", "email", "student_number", "reason"] },
  course_roster: { personal: ["person_id"] },
};
