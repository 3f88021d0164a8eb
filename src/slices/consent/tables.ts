/** The tables of the consent slice. Days are written `2026-10-21`, in the school's time zone. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import { flag, integer, type RowOf, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { scheduleFor } from "#kernel/declare/slice-schedule.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ChoiceSource, CorrectionState, DisclosureKind, LegalBasis, PurposeName } from "./schema.ts";

const consentChoiceColumns = {
  person_id: text,
  purpose: text.as<PurposeName>(),
  is_given: flag,
  source: text.as<ChoiceSource>(),
  chosen_at: integer,
};

/** Records of a person that someone received, on one day or over several. */
const disclosureColumns = {
  person_id: text,
  /** Repeats of a disclosure get the same id, so that they share a row (`disclosures/log.ts`). */
  id: text,
  kind: text.as<DisclosureKind>(),
  /** A host, a tool or an organization. Empty if `recipient_id` names a person. */
  recipient: text,
  recipient_id: text.orNull,
  first_day: text,
  last_day: text,
  /** These are only set for entries that staff record by hand. */
  records: text.orNull,
  reason: text.orNull,
  basis: text.as<LegalBasis>().orNull,
  recorded_by: text.orNull,
  retracted_at: integer.orNull,
};
export type DisclosuresTable = RowOf<typeof disclosureColumns>;

export const consentTables = declareTables({
  /** The latest choice for a person and a purpose. Only `choices/decide.ts` says what it means. */
  consent_choices: table({
    columns: consentChoiceColumns,
    key: ["person_id", "purpose"],
    personal: ["person_id", "is_given"],
    person: { theirs: ["person_id"], shown: "Consent", whenMerged: "ended", inView: false },
  }),

  /** Every choice that was ever made. Rows are never changed. */
  consent_history: table({
    columns: {
      ...consentChoiceColumns,
      id: text,
      chosen_by: text,
      /** Which form an admin recorded it from. Otherwise empty. */
      note: text,
    },
    key: ["id"],
    indexes: { consent_history_by_person: ["person_id", "id"] },
    personal: ["person_id", "is_given", "chosen_by", "note"],
    person: { theirs: ["person_id"], authored: ["chosen_by"], shown: "History of consent", inView: false },
  }),

  /** What applies to adults who haven't chosen, where the school has changed that. */
  consent_defaults: table({
    columns: { purpose: text.as<PurposeName>(), is_given: flag },
    key: ["purpose"],
    personal: [],
  }),

  /** A student for whom guardians decide. The row is deleted when they come of age. */
  minors: table({
    columns: { person_id: text, adult_on: text },
    key: ["person_id"],
    personal: ["person_id", "adult_on"],
    person: { theirs: ["person_id"], shown: "Coming of age", inView: true },
  }),

  guardians: table({
    columns: { student_id: text, guardian_id: text },
    key: ["student_id", "guardian_id"],
    indexes: { guardians_by_guardian: ["guardian_id"] },
    personal: ["student_id", "guardian_id"],
    person: {
      theirs: ["student_id", "guardian_id"],
      shown: { never: "It only has the ids of two people. The export of observers has their names." },
      inView: true,
    },
  }),

  disclosures: table({
    columns: disclosureColumns,
    key: ["person_id", "id"],
    indexes: { disclosures_by_day: ["last_day"] },
    distributedBy: "person_id",
    personal: ["person_id", "recipient", "recipient_id", "records", "reason", "recorded_by"],
    person: {
      theirs: ["person_id"],
      authored: ["recipient_id", "recorded_by"],
      shown: { by: "disclosures" },
      inView: false,
    },
  }),

  /** Disclosures that would reveal that someone asked the tutor. Only the person can read them. */
  private_disclosures: table({
    columns: disclosureColumns,
    key: ["person_id", "id"],
    indexes: { private_disclosures_by_day: ["last_day"] },
    distributedBy: "person_id",
    personal: ["person_id", "recipient", "recipient_id", "records", "reason", "recorded_by"],
    person: {
      theirs: ["person_id"],
      authored: ["recipient_id", "recorded_by"],
      shown: "Who received your questions to the tutor",
      leaveOut: ["id", "records", "reason", "basis", "retracted_at"],
      isPrivate: true,
    },
  }),

  /** A request to correct a record, with the school's latest answer. */
  corrections: table({
    columns: {
      id: text,
      person_id: text,
      /** The person or their guardian. */
      requested_by: text,
      requested_at: integer,
      record: text,
      reason: text,
      state: text.as<CorrectionState>(),
      /** When the state last changed. */
      changed_at: integer,
      answer: text.orNull,
      answered_by: text.orNull,
      /** The person's comment on a record that the school won't change. */
      statement: text.orNull,
    },
    key: ["id"],
    indexes: { corrections_by_person: ["person_id", "id"], corrections_by_state: ["state", "id"] },
    personal: ["person_id", "requested_by", "record", "reason", "answer", "answered_by", "statement"],
    person: {
      theirs: ["person_id"],
      authored: ["requested_by", "answered_by"],
      shown: "Requests to correct a record",
      inView: false,
    },
  }),

  /** How long a kind of record is kept, where the school has changed that. Null days mean no limit. */
  retention_periods: table({
    columns: {
      kind: text,
      days: integer.orNull,
      starts_at: integer,
      /** Applies until `starts_at`. */
      previous_days: integer.orNull,
    },
    key: ["kind"],
    personal: [],
  }),
});

export type ConsentTables = RowsOf<typeof consentTables>;
export type MinorsTable = ConsentTables["minors"];
export type CorrectionsTable = ConsentTables["corrections"];

/** For functions that other slices call with their own transaction or snapshot. */
export const consentTablesOf = (database: Database) => tablesOf<ConsentTables>(database);

/** Declares an operation with these tables. */
export const operation = operationFor<ConsentTables>();
/** Declares a schedule with these tables. */
export const schedule = scheduleFor<ConsentTables>();
