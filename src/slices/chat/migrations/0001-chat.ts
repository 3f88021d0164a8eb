/** Rooms, their messages, and what people have read. */
import type { Migration } from "#engines/store/port.ts";

export const chat: Migration = {
  name: "chat/0001-chat",
  up: (schema) => [
    schema
      .createTable("chat_rooms")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("group_id", "text")
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("closed_at", "integer")
      .addColumn("removed_at", "integer"),
    schema.createIndex("chat_rooms_by_course").on("chat_rooms").columns(["course_id", "kind"]),
    schema
      .createTable("chat_counters")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("room_id", "text", (column) => column.notNull())
      .addColumn("last_seq", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("chat_counters_key", ["course_id", "room_id"]),
    schema
      .createTable("chat_messages")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("room_id", "text", (column) => column.notNull())
      .addColumn("seq", "integer", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("author_id", "text")
      .addColumn("body", "text", (column) => column.notNull())
      .addColumn("citations", "text")
      .addColumn("reply_to_seq", "integer")
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("edited_at", "integer"),
    schema
      .createIndex("chat_messages_in_order")
      .on("chat_messages")
      .columns(["course_id", "room_id", "seq"])
      .unique(),
    schema.createIndex("chat_messages_by_author").on("chat_messages").columns(["author_id"]),
    schema
      .createTable("chat_reactions")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("message_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("reaction", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("chat_reactions_key", ["course_id", "message_id", "person_id", "reaction"]),
    schema.createIndex("chat_reactions_by_person").on("chat_reactions").columns(["person_id"]),
    schema
      .createTable("chat_members")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("room_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("read_seq", "integer", (column) => column.notNull())
      .addColumn("is_muted", "integer", (column) => column.notNull())
      .addColumn("is_banned", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("chat_members_key", ["course_id", "room_id", "person_id"]),
    schema.createIndex("chat_members_by_person").on("chat_members").columns(["person_id"]),
    schema
      .createTable("chat_direct_members")
      .addColumn("room_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("chat_direct_members_key", ["room_id", "person_id"]),
    schema
      .createIndex("chat_direct_members_by_person")
      .on("chat_direct_members")
      .columns(["person_id", "course_id"]),
    schema
      .createTable("chat_files")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("room_id", "text")
      .addColumn("message_id", "text")
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull())
      .addColumn("added_by", "text", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull()),
    schema.createIndex("chat_files_by_message").on("chat_files").columns(["message_id", "added_at"]),
    schema.createIndex("chat_files_by_course").on("chat_files").columns(["course_id"]),
    schema.createIndex("chat_files_by_person").on("chat_files").columns(["added_by"]),
    schema
      .createTable("chat_settings")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("direct_messages", "text", (column) => column.notNull()),
  ],
};
