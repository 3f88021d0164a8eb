/** Draft captions from a transcription server. */
import type { Migration } from "#engines/store/port.ts";

export const transcripts: Migration = {
  name: "materials/0006-transcripts",
  up: (schema) => [
    schema
      .createTable("material_transcripts")
      .addColumn("material_id", "text", (column) => column.notNull().primaryKey())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("recording_sha256", "text", (column) => column.notNull())
      .addColumn("state", "text", (column) => column.notNull())
      .addColumn("problem", "text")
      .addColumn("language", "text", (column) => column.notNull())
      .addColumn("terms", "text", (column) => column.notNull())
      .addColumn("cues", "text", (column) => column.notNull())
      .addColumn("done_ms", "integer", (column) => column.notNull())
      .addColumn("caption_id", "text")
      .addColumn("created_by", "text", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
  ],
};
