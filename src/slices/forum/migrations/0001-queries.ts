/** Questions about a course, and their answers. */
import type { Migration } from "#engines/store/port.ts";

export const threads: Migration = {
  name: "forum/0001-queries",
  up: (schema) => [
    schema
      .createTable("threads")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("asker_id", "text", (column) => column.notNull())
      .addColumn("material_id", "text")
      .addColumn("page", "integer")
      .addColumn("assignment_id", "text")
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("body", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("state_rank", "integer", (column) => column.notNull())
      .addColumn("order_key", "integer", (column) => column.notNull())
      .addColumn("waiting_since", "integer")
      .addColumn("reply_count", "integer", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("threads_by_course")
      .on("threads")
      .columns(["course_id", "state_rank", "order_key", "id"]),
    schema
      .createIndex("threads_by_asker")
      .on("threads")
      .columns(["asker_id", "state_rank", "order_key", "id"]),
    schema
      .createTable("replies")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("thread_id", "text", (column) => column.notNull())
      .addColumn("author_id", "text", (column) => column.notNull())
      .addColumn("body", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull()),
    schema.createIndex("replies_by_thread").on("replies").columns(["thread_id", "id"]),
  ],
};
