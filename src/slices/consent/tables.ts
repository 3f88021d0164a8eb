/** The tables of the consent slice. Days are written `2026-10-21`, in the school's time zone. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { hasMigration } from "#kernel/declare/has-migration.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { consent } from "./migrations/0001-consent.ts";
import type { ChoiceSource, CorrectionState, DisclosureKind, LegalBasis, PurposeName } from "./schema.ts";

/** The latest choice for a person and a purpose. Only `choices/decide.ts` says what it means. */
export interface ConsentChoicesTable {
  person_id: string;
  purpose: PurposeName;
  is_given: number;
  source: ChoiceSource;
  chosen_at: number;
}

/** Every choice that was ever made. Rows are never changed. */
export interface ConsentHistoryTable extends ConsentChoicesTable {
  id: string;
  chosen_by: string;
  /** Which form an admin recorded it from. Otherwise empty. */
  note: string;
}

/** What applies to adults who haven't chosen, where the school has changed that. */
export interface ConsentDefaultsTable {
  purpose: PurposeName;
  is_given: number;
}

/** A student for whom guardians decide. The row is deleted when they come of age. */
export interface MinorsTable {
  person_id: string;
  adult_on: string;
}

export interface GuardiansTable {
  student_id: string;
  guardian_id: string;
}

/** Records of a person that someone received, on one day or over several. */
export interface DisclosuresTable {
  person_id: string;
  /** The same for repeats, so that they share a row (`disclosures/log.ts`). */
  id: string;
  kind: DisclosureKind;
  /** A host, a tool or an organization. Empty if `recipient_id` names a person. */
  recipient: string;
  recipient_id: string | null;
  first_day: string;
  last_day: string;
  /** These are only set for entries that staff record by hand. */
  records: string | null;
  reason: string | null;
  basis: LegalBasis | null;
  recorded_by: string | null;
  retracted_at: number | null;
}

/** A request to correct a record, with the school's latest answer. */
export interface CorrectionsTable {
  id: string;
  person_id: string;
  /** The person or their guardian. */
  requested_by: string;
  requested_at: number;
  record: string;
  reason: string;
  state: CorrectionState;
  /** When the state last changed. */
  changed_at: number;
  answer: string | null;
  answered_by: string | null;
  /** The person's comment on a record that the school won't change. */
  statement: string | null;
}

/** How long a kind of record is kept, where the school has changed that. Null days mean no limit. */
export interface RetentionPeriodsTable {
  kind: string;
  days: number | null;
  starts_at: number;
  /** Applies until `starts_at`. */
  previous_days: number | null;
}

export interface ConsentTables {
  consent_choices: ConsentChoicesTable;
  consent_history: ConsentHistoryTable;
  consent_defaults: ConsentDefaultsTable;
  minors: MinorsTable;
  guardians: GuardiansTable;
  disclosures: DisclosuresTable;
  /** Those that would reveal that someone asked the tutor. Only the person can read them. */
  private_disclosures: DisclosuresTable;
  corrections: CorrectionsTable;
  retention_periods: RetentionPeriodsTable;
}

const disclosureFacts = {
  personal: ["person_id", "recipient", "recipient_id", "records", "reason", "recorded_by"],
  distributedBy: "person_id",
};

/** All tables, with the columns that contain personal data. */
export const consentTables: Readonly<Record<keyof ConsentTables, TableFacts>> = {
  consent_choices: { personal: ["person_id", "is_given"] },
  consent_history: { personal: ["person_id", "is_given", "chosen_by", "note"] },
  consent_defaults: { personal: [] },
  minors: { personal: ["person_id", "adult_on"] },
  guardians: { personal: ["student_id", "guardian_id"] },
  disclosures: disclosureFacts,
  private_disclosures: disclosureFacts,
  corrections: {
    personal: ["person_id", "requested_by", "record", "reason", "answer", "answered_by", "statement"],
  },
  retention_periods: { personal: [] },
};

/** False during an upgrade, until every voter has this version. */
export function hasConsentTables(database: Database): Promise<boolean> {
  return hasMigration(database, consent.name);
}

/** For functions that other slices call with their own transaction or snapshot. */
export const consentTablesOf = (database: Database) => tablesOf<ConsentTables>(database);

/** Declares an operation with these tables. */
export const operation = operationFor<ConsentTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<ConsentTables>();
