/** Live classes, and what happens in them. */
import type { Migration } from "#engines/store/port.ts";

export const classes: Migration = {
  name: "live-classes/0001-classes",
  up: (schema) => [
    schema
      .createTable("live_classes")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("description", "text", (column) => column.notNull())
      .addColumn("meeting_url", "text", (column) => column.notNull())
      .addColumn("starts_at", "integer", (column) => column.notNull())
      .addColumn("ends_at", "integer", (column) => column.notNull())
      .addColumn("live_since", "integer")
      .addColumn("ended_at", "integer")
      .addColumn("chat_room_id", "text")
      .addColumn("notes_id", "text")
      .addColumn("recording_id", "text")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("live_classes_by_course").on("live_classes").columns(["course_id", "starts_at"]),
    schema.createIndex("classes_live").on("live_classes").columns(["live_since", "course_id"]),
    schema
      .createTable("live_class_stages")
      .addColumn("class_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("shows", "text", (column) => column.notNull())
      .addColumn("slide", "integer", (column) => column.notNull())
      .addColumn("board_page", "integer", (column) => column.notNull())
      .addColumn("board_revision", "integer", (column) => column.notNull())
      .addColumn("game_id", "text")
      .addColumn("game_code", "text")
      .addColumn("students_speak", "integer", (column) => column.notNull())
      .addColumn("students_draw", "integer", (column) => column.notNull())
      .addColumn("media_round", "integer", (column) => column.notNull()),
    schema
      .createTable("live_class_attendance")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("is_host", "integer", (column) => column.notNull())
      .addColumn("joined_at", "integer", (column) => column.notNull())
      .addColumn("seen_at", "integer", (column) => column.notNull())
      .addColumn("present_ms", "integer", (column) => column.notNull())
      .addColumn("hand_at", "integer")
      .addColumn("invited", "integer", (column) => column.notNull())
      .addColumn("removed", "integer", (column) => column.notNull())
      .addColumn("ended_media_session", "text")
      .addPrimaryKeyConstraint("live_class_attendance_key", ["class_id", "person_id"]),
    schema.createIndex("live_class_attendance_by_person").on("live_class_attendance").columns(["person_id"]),
    schema
      .createTable("live_class_questions")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("text", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("live_class_questions_key", ["class_id", "id"]),
    schema.createIndex("live_class_questions_by_person").on("live_class_questions").columns(["person_id"]),
    schema
      .createTable("live_class_polls")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("question", "text", (column) => column.notNull())
      .addColumn("options", "text", (column) => column.notNull())
      .addColumn("is_open", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("live_class_polls_key", ["class_id", "id"]),
    schema
      .createTable("live_class_votes")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("subject_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("choice", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("live_class_votes_key", ["class_id", "subject_id", "person_id"]),
    schema.createIndex("live_class_votes_by_person").on("live_class_votes").columns(["person_id"]),
    schema
      .createTable("live_class_shapes")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("revision", "integer", (column) => column.notNull())
      .addColumn("shape", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("live_class_shapes_key", ["class_id", "id"]),
    schema.createIndex("live_class_shapes_by_person").on("live_class_shapes").columns(["person_id"]),
    schema
      .createTable("live_class_files")
      .addColumn("class_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("live_class_files_key", ["class_id", "kind"]),
    schema.createIndex("live_class_files_by_course").on("live_class_files").columns(["course_id"]),
  ],
};
