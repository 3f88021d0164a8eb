/** Questions shared with the class, follow-ups, endorsed answers, earlier versions, merged duplicates, and "me too". */
import type { Migration } from "#engines/store/port.ts";

export const forTheClass: Migration = {
  name: "forum/0002-for-the-class",
  up: (schema) => [
    schema
      .alterTable("threads")
      .addColumn("visibility", "text", (column) => column.notNull().defaultTo("staff")),
    schema.alterTable("threads").addColumn("anonymous", "integer", (column) => column.notNull().defaultTo(0)),
    schema
      .alterTable("threads")
      .addColumn("same_count", "integer", (column) => column.notNull().defaultTo(0)),
    schema.alterTable("threads").addColumn("version", "integer", (column) => column.notNull().defaultTo(1)),
    schema.alterTable("threads").addColumn("edited_at", "integer"),
    schema.alterTable("threads").addColumn("merged_into", "text"),
    schema.alterTable("threads").addColumn("state_before_merge", "text"),
    schema.alterTable("threads").addColumn("waiting_before_merge", "integer"),
    schema.alterTable("threads").addColumn("shared_from", "text"),
    schema.alterTable("threads").addColumn("shared_until", "integer"),
    schema.createIndex("threads_by_merge").on("threads").columns(["merged_into"]),
    schema.alterTable("replies").addColumn("kind", "text", (column) => column.notNull().defaultTo("answer")),
    schema
      .alterTable("replies")
      .addColumn("author_role", "text", (column) => column.notNull().defaultTo("staff")),
    schema.alterTable("replies").addColumn("endorsed_by", "text"),
    schema.alterTable("replies").addColumn("endorsed_at", "integer"),
    schema.alterTable("replies").addColumn("version", "integer", (column) => column.notNull().defaultTo(1)),
    schema.alterTable("replies").addColumn("edited_at", "integer"),
    schema
      .createTable("same_questions")
      .addColumn("thread_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("same_questions_key", ["thread_id", "person_id"]),
    schema.createIndex("same_questions_by_person").on("same_questions").columns(["person_id"]),
    schema
      .createTable("thread_revisions")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("thread_id", "text", (column) => column.notNull())
      .addColumn("reply_id", "text")
      .addColumn("title", "text")
      .addColumn("body", "text", (column) => column.notNull())
      .addColumn("written_by", "text", (column) => column.notNull())
      .addColumn("replaced_at", "integer", (column) => column.notNull()),
    schema.createIndex("thread_revisions_by_thread").on("thread_revisions").columns(["thread_id", "id"]),
    schema
      .createTable("thread_answering")
      .addColumn("thread_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("since", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("thread_answering_key", ["thread_id", "person_id"]),
    schema
      .createTable("thread_attachments")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("thread_id", "text")
      .addColumn("reply_id", "text")
      .addColumn("added_by", "text", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull()),
    schema.createIndex("thread_attachments_by_thread").on("thread_attachments").columns(["thread_id", "id"]),
    schema.createIndex("thread_attachments_by_time").on("thread_attachments").columns(["added_at"]),
    schema.createIndex("thread_attachments_by_course").on("thread_attachments").columns(["course_id", "id"]),
  ],
};
