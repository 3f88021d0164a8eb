/** Choices and their history, minors and guardians, disclosures, corrections and retention periods. */
import type { Migration } from "#engines/store/port.ts";

export const consent: Migration = {
  name: "consent/0001-consent",
  up: (schema) => {
    const choices = (table: string) =>
      schema
        .createTable(table)
        .addColumn("person_id", "text", (column) => column.notNull())
        .addColumn("purpose", "text", (column) => column.notNull())
        .addColumn("is_given", "integer", (column) => column.notNull())
        .addColumn("source", "text", (column) => column.notNull())
        .addColumn("chosen_at", "integer", (column) => column.notNull());
    const disclosures = (table: string) => [
      schema
        .createTable(table)
        .addColumn("person_id", "text", (column) => column.notNull())
        .addColumn("id", "text", (column) => column.notNull())
        .addColumn("kind", "text", (column) => column.notNull())
        .addColumn("recipient", "text", (column) => column.notNull())
        .addColumn("recipient_id", "text")
        .addColumn("first_day", "text", (column) => column.notNull())
        .addColumn("last_day", "text", (column) => column.notNull())
        .addColumn("records", "text")
        .addColumn("reason", "text")
        .addColumn("basis", "text")
        .addColumn("recorded_by", "text")
        .addColumn("retracted_at", "integer")
        .addPrimaryKeyConstraint(`${table}_key`, ["person_id", "id"]),
      schema.createIndex(`${table}_by_day`).on(table).column("last_day"),
    ];
    return [
      choices("consent_choices").addPrimaryKeyConstraint("consent_choices_key", ["person_id", "purpose"]),
      choices("consent_history")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("chosen_by", "text", (column) => column.notNull())
        .addColumn("note", "text", (column) => column.notNull()),
      schema.createIndex("consent_history_by_person").on("consent_history").columns(["person_id", "id"]),
      schema
        .createTable("consent_defaults")
        .addColumn("purpose", "text", (column) => column.notNull().primaryKey())
        .addColumn("is_given", "integer", (column) => column.notNull()),
      schema
        .createTable("minors")
        .addColumn("person_id", "text", (column) => column.notNull().primaryKey())
        .addColumn("adult_on", "text", (column) => column.notNull()),
      schema
        .createTable("guardians")
        .addColumn("student_id", "text", (column) => column.notNull())
        .addColumn("guardian_id", "text", (column) => column.notNull())
        .addPrimaryKeyConstraint("guardians_key", ["student_id", "guardian_id"]),
      schema.createIndex("guardians_by_guardian").on("guardians").column("guardian_id"),
      ...disclosures("disclosures"),
      ...disclosures("private_disclosures"),
      schema
        .createTable("corrections")
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("person_id", "text", (column) => column.notNull())
        .addColumn("requested_by", "text", (column) => column.notNull())
        .addColumn("requested_at", "integer", (column) => column.notNull())
        .addColumn("record", "text", (column) => column.notNull())
        .addColumn("reason", "text", (column) => column.notNull())
        .addColumn("state", "text", (column) => column.notNull())
        .addColumn("changed_at", "integer", (column) => column.notNull())
        .addColumn("answer", "text")
        .addColumn("answered_by", "text")
        .addColumn("statement", "text"),
      schema.createIndex("corrections_by_person").on("corrections").columns(["person_id", "id"]),
      schema.createIndex("corrections_by_state").on("corrections").columns(["state", "id"]),
      schema
        .createTable("retention_periods")
        .addColumn("kind", "text", (column) => column.notNull().primaryKey())
        .addColumn("days", "integer")
        .addColumn("starts_at", "integer", (column) => column.notNull())
        .addColumn("previous_days", "integer"),
    ];
  },
};
