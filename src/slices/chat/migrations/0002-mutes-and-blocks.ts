/** Students whom staff have muted, and people whom someone has blocked. */
import type { Database, Migration } from "#engines/store/port.ts";
import { hasMigration } from "#kernel/declare/has-migration.ts";

export const mutesAndBlocks: Migration = {
  name: "chat/0002-mutes-and-blocks",
  up: (schema) => [
    schema
      .createTable("chat_muted_students")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("muted_by", "text", (column) => column.notNull())
      .addColumn("muted_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("chat_muted_students_key", ["course_id", "person_id"]),
    schema
      .createTable("chat_blocks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("blocked_id", "text", (column) => column.notNull()),
    schema.createIndex("chat_blocks_by_person").on("chat_blocks").columns(["person_id", "blocked_id"]),
  ],
};

/** False during an upgrade, when chat must still work without the new tables. */
export const hasMutesAndBlocks = (database: Database) => hasMigration(database, mutesAndBlocks.name);
