/** Accounts at identity providers and other platforms that people sign in with. */
import type { Migration } from "#engines/store/port.ts";

export const externalIdentities: Migration = {
  name: "identity/0016-external-identities",
  up: (schema) => [
    schema
      .createTable("external_identities")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("protocol", "text", (column) => column.notNull())
      .addColumn("issuer", "text", (column) => column.notNull())
      .addColumn("subject", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("label", "text", (column) => column.notNull())
      .addColumn("linked_at", "integer", (column) => column.notNull())
      .addColumn("used_at", "integer"),
    schema
      .createIndex("external_identities_by_subject")
      .on("external_identities")
      .columns(["protocol", "issuer", "subject"])
      .unique(),
    schema.createIndex("external_identities_by_person").on("external_identities").column("person_id"),
  ],
};
