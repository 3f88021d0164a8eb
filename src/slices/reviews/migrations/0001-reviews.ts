/** Rounds of peer review, their reviews, and the anonymous copies of files. */
import type { ColumnDefinitionBuilder } from "kysely";
import type { Migration } from "#engines/store/port.ts";

const required = (column: ColumnDefinitionBuilder) => column.notNull();

export const createReviews: Migration = {
  name: "reviews/0001-reviews",
  up: (schema) => [
    schema
      .createTable("review_rounds")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", required)
      .addColumn("assignment_id", "text", required)
      .addColumn("title", "text", required)
      .addColumn("enabled", "integer", required)
      .addColumn("reviews_each", "integer", required)
      .addColumn("days", "integer", required)
      .addColumn("anonymous", "integer", required)
      .addColumn("points_hundredths", "integer", required)
      .addColumn("version", "integer", required)
      .addColumn("updated_by", "text", required)
      .addColumn("updated_at", "integer", required),
    schema.createIndex("review_rounds_by_course").on("review_rounds").columns(["course_id"]),
    schema.createIndex("review_rounds_by_assignment").on("review_rounds").columns(["assignment_id"]).unique(),
    schema
      .createTable("review_checks")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", required)
      .addColumn("check_at", "integer", required),
    schema.createIndex("review_checks_by_time").on("review_checks").columns(["check_at"]),
    schema
      .createTable("peer_reviews")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", required)
      .addColumn("round_id", "text", required)
      .addColumn("reviewer_id", "text", required)
      .addColumn("submission_id", "text", required)
      .addColumn("attempt", "integer")
      .addColumn("is_extra", "integer", required)
      .addColumn("assigned_at", "integer", required)
      .addColumn("submitted_at", "integer")
      .addColumn("hidden_at", "integer")
      .addColumn("comment", "text", required)
      .addColumn("levels", "text", required)
      .addColumn("scores", "text", required)
      .addColumn("notes", "text", required),
    schema.createIndex("peer_reviews_by_course").on("peer_reviews").columns(["course_id"]),
    schema.createIndex("peer_reviews_by_round").on("peer_reviews").columns(["round_id"]),
    schema.createIndex("peer_reviews_by_reviewer").on("peer_reviews").columns(["reviewer_id", "round_id"]),
    schema.createIndex("peer_reviews_by_submission").on("peer_reviews").columns(["submission_id"]),
    schema.createIndex("peer_reviews_by_time").on("peer_reviews").columns(["submitted_at", "assigned_at"]),
    schema
      .createTable("review_files")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", required)
      .addColumn("submission_id", "text", required)
      .addColumn("attempt", "integer", required)
      .addColumn("state", "text", required)
      .addColumn("file_name", "text", required)
      .addColumn("media_type", "text", required)
      .addColumn("bytes", "integer", required)
      .addColumn("sha256", "text", required),
    schema.createIndex("review_files_by_course").on("review_files").columns(["course_id"]),
    schema.createIndex("review_files_by_attempt").on("review_files").columns(["submission_id", "attempt"]),
  ],
};
