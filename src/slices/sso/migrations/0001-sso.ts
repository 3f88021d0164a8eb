/** Identity providers, and the attempts to sign in with them. */
import type { Migration } from "#engines/store/port.ts";

export const sso: Migration = {
  name: "sso/0001-sso",
  up: (schema) => [
    schema
      .createTable("identity_providers")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("preset", "text", (column) => column.notNull())
      .addColumn("is_enabled", "integer", (column) => column.notNull())
      .addColumn("issuer", "text")
      .addColumn("connection", "text", (column) => column.notNull())
      .addColumn("sealed_secret", "text")
      .addColumn("idp_metadata", "text")
      .addColumn("certificate", "text")
      .addColumn("rules", "text", (column) => column.notNull())
      .addColumn("tested_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull()),
    schema
      .createTable("sign_in_attempts")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("provider_id", "text", (column) => column.notNull())
      .addColumn("issuer", "text", (column) => column.notNull())
      .addColumn("purpose", "text", (column) => column.notNull())
      .addColumn("person_id", "text")
      .addColumn("profile", "text")
      .addColumn("email", "text")
      .addColumn("failure", "text")
      .addColumn("failure_detail", "text")
      .addColumn("expires_at", "integer", (column) => column.notNull()),
    schema.createIndex("sign_in_attempts_by_end").on("sign_in_attempts").column("expires_at"),
    schema.createIndex("sign_in_attempts_by_person").on("sign_in_attempts").column("person_id"),
  ],
};
