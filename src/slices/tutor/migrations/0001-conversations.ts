/** Conversations with the tutor, their turns and their files. */
import type { Migration } from "#engines/store/port.ts";

export const conversations: Migration = {
  name: "tutor/0001-conversations",
  up: (schema) => [
    schema
      .createTable("tutor_conversations")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("asked_at", "integer", (column) => column.notNull()),
    schema
      .createIndex("tutor_conversations_by_person")
      .on("tutor_conversations")
      .columns(["person_id", "course_id", "asked_at"]),
    schema.createIndex("tutor_conversations_by_course").on("tutor_conversations").columns(["course_id"]),
    schema.createIndex("tutor_conversations_by_time").on("tutor_conversations").columns(["asked_at"]),
    schema
      .createTable("tutor_turns")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("conversation_id", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("by_student", "integer", (column) => column.notNull())
      .addColumn("question", "text", (column) => column.notNull())
      .addColumn("selection", "text", (column) => column.notNull())
      .addColumn("chunks", "text", (column) => column.notNull())
      .addColumn("sources", "text", (column) => column.notNull())
      .addColumn("verdict", "text", (column) => column.notNull())
      .addColumn("source_kind", "text")
      .addColumn("source_id", "text")
      .addColumn("source_place", "text")
      .addColumn("source_heading", "text")
      .addColumn("work_id", "text")
      .addColumn("hint_level", "integer")
      .addColumn("rating", "text")
      .addColumn("rating_comment", "text", (column) => column.notNull())
      .addColumn("duration_ms", "integer", (column) => column.notNull())
      .addColumn("asked_at", "integer", (column) => column.notNull()),
    schema.createIndex("tutor_turns_by_conversation").on("tutor_turns").columns(["conversation_id", "id"]),
    schema.createIndex("tutor_turns_by_course").on("tutor_turns").columns(["course_id", "asked_at"]),
    schema
      .createIndex("tutor_turns_by_verdict")
      .on("tutor_turns")
      .columns(["course_id", "verdict", "conversation_id", "id"]),
    schema.createIndex("tutor_turns_by_person").on("tutor_turns").columns(["person_id", "work_id"]),
    schema
      .createTable("tutor_attachments")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("conversation_id", "text")
      .addColumn("turn_id", "text")
      .addColumn("text", "text")
      .addColumn("added_by", "text", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull()),
    schema
      .createIndex("tutor_attachments_by_conversation")
      .on("tutor_attachments")
      .columns(["conversation_id", "added_at"]),
    schema
      .createIndex("tutor_attachments_by_course")
      .on("tutor_attachments")
      .columns(["course_id", "added_by"]),
  ],
};
