/** Discussions, categories, pins, polls, votes, following, anonymous replies, and what moderators have hidden. */
import type { Database, Migration } from "#engines/store/port.ts";
import { hasMigration } from "#kernel/declare/has-migration.ts";

export const forum: Migration = {
  name: "forum/0003-forum",
  up: (schema) => [
    schema.alterTable("threads").addColumn("kind", "text"),
    schema.alterTable("threads").addColumn("by_staff", "integer"),
    schema.alterTable("threads").addColumn("category_id", "text"),
    schema.alterTable("threads").addColumn("pinned_at", "integer"),
    schema.alterTable("threads").addColumn("poll", "text"),
    schema.alterTable("threads").addColumn("visibility_before_hiding", "text"),
    schema.createIndex("threads_by_activity").on("threads").columns(["course_id", "updated_at", "id"]),
    schema.alterTable("replies").addColumn("reply_to", "text"),
    schema.alterTable("replies").addColumn("anonymous", "integer"),
    schema.alterTable("replies").addColumn("hidden_at", "integer"),
    schema
      .createTable("forum_settings")
      .addColumn("course_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("allows_anonymous", "integer", (column) => column.notNull())
      .addColumn("categories", "text", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    ...(["forum_votes", "forum_follows", "forum_ballots"] as const).flatMap((table) => {
      const marks = schema
        .createTable(table)
        .addColumn("id", "text", (column) => column.notNull().primaryKey())
        .addColumn("course_id", "text", (column) => column.notNull())
        .addColumn("post_id", "text", (column) => column.notNull())
        .addColumn("person_id", "text", (column) => column.notNull());
      return [
        table === "forum_ballots" ? marks.addColumn("choices", "text", (column) => column.notNull()) : marks,
        schema
          .createIndex(`${table}_by_post`)
          .on(table)
          .columns(["course_id", "post_id", "person_id"])
          .unique(),
      ];
    }),
  ],
};

/** False during an upgrade, when questions must still work without the new tables and columns. */
export const hasForum = (database: Database) => hasMigration(database, forum.name);
