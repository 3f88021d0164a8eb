/** Quizzes, accommodations, attempts and answers. */
import type { Migration } from "#engines/store/port.ts";

export const quizzes: Migration = {
  name: "quizzes/0001-quizzes",
  up: (schema) => [
    schema
      .createTable("quizzes")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("instructions", "text", (column) => column.notNull())
      .addColumn("graded", "integer", (column) => column.notNull())
      .addColumn("opens_at", "integer")
      .addColumn("closes_at", "integer")
      .addColumn("time_limit_minutes", "integer")
      .addColumn("attempts_max", "integer")
      .addColumn("grade_method", "text", (column) => column.notNull())
      .addColumn("password", "text")
      .addColumn("shuffle_options", "integer", (column) => column.notNull())
      .addColumn("feedback_mode", "text", (column) => column.notNull())
      .addColumn("tries_max", "integer", (column) => column.notNull())
      .addColumn("try_penalty_percent", "integer", (column) => column.notNull())
      .addColumn("asks_certainty", "integer", (column) => column.notNull())
      .addColumn("review_grade", "text", (column) => column.notNull())
      .addColumn("review_answers", "text", (column) => column.notNull())
      .addColumn("review_solutions", "text", (column) => column.notNull())
      .addColumn("item_count", "integer", (column) => column.notNull())
      .addColumn("points_max_hundredths", "integer", (column) => column.notNull())
      .addColumn("published", "integer", (column) => column.notNull())
      .addColumn("released_at", "integer")
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull())
      .addColumn("corrections", "text", (column) => column.notNull())
      .addColumn("sections", "text", (column) => column.notNull()),
    schema.createIndex("quizzes_by_course").on("quizzes").columns(["course_id"]),
    schema.createIndex("quizzes_by_closing").on("quizzes").columns(["closes_at"]),
    schema
      .createTable("quiz_accommodations")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("scope_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("time_percent", "integer")
      .addColumn("extra_minutes", "integer", (column) => column.notNull())
      .addColumn("extra_attempts", "integer", (column) => column.notNull())
      .addColumn("opens_at", "integer")
      .addColumn("closes_at", "integer")
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull()),
    schema.createIndex("quiz_accommodations_by_course").on("quiz_accommodations").columns(["course_id"]),
    schema
      .createIndex("quiz_accommodations_by_student")
      .on("quiz_accommodations")
      .columns(["student_id", "scope_id"])
      .unique(),
    schema
      .createTable("quiz_attempts")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("quiz_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("started_at", "integer", (column) => column.notNull())
      .addColumn("submitted_at", "integer")
      .addColumn("submitted_by", "text")
      .addColumn("holder", "text")
      .addColumn("scoring", "text", (column) => column.notNull())
      .addColumn("points_hundredths", "integer")
      .addColumn("points_max_hundredths", "integer", (column) => column.notNull())
      .addColumn("ungraded", "integer", (column) => column.notNull()),
    schema.createIndex("quiz_attempts_by_course").on("quiz_attempts").columns(["course_id", "student_id"]),
    schema.createIndex("quiz_attempts_by_quiz").on("quiz_attempts").columns(["quiz_id", "student_id"]),
    schema.createIndex("quiz_attempts_by_student").on("quiz_attempts").columns(["student_id"]),
    schema.createIndex("quiz_attempts_by_submission").on("quiz_attempts").columns(["submitted_at"]),
    schema
      .createTable("quiz_answers")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("quiz_id", "text", (column) => column.notNull())
      .addColumn("attempt_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("section_id", "text", (column) => column.notNull())
      .addColumn("slot_id", "text", (column) => column.notNull())
      .addColumn("item_id", "text", (column) => column.notNull())
      .addColumn("item_version", "integer", (column) => column.notNull())
      .addColumn("seed", "integer", (column) => column.notNull())
      .addColumn("points_max_hundredths", "integer", (column) => column.notNull())
      .addColumn("response", "text")
      .addColumn("certainty", "integer")
      .addColumn("flagged", "integer", (column) => column.notNull())
      .addColumn("sequence", "integer", (column) => column.notNull())
      .addColumn("saved_at", "integer")
      .addColumn("tries", "text", (column) => column.notNull())
      .addColumn("key_scores", "text")
      .addColumn("fraction", "real")
      .addColumn("points_hundredths", "integer")
      .addColumn("manual_hundredths", "integer")
      .addColumn("comment", "text", (column) => column.notNull())
      .addColumn("levels", "text")
      .addColumn("graded_by", "text")
      .addColumn("graded_at", "integer")
      .addColumn("grade_version", "integer", (column) => column.notNull()),
    schema.createIndex("quiz_answers_by_course").on("quiz_answers").columns(["course_id"]),
    schema
      .createIndex("quiz_answers_by_attempt")
      .on("quiz_answers")
      .columns(["attempt_id", "position"])
      .unique(),
    schema.createIndex("quiz_answers_by_item").on("quiz_answers").columns(["quiz_id", "item_id"]),
    schema.createIndex("quiz_answers_by_student").on("quiz_answers").columns(["student_id"]),
    schema
      .createTable("quiz_answer_files")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("attempt_id", "text", (column) => column.notNull())
      .addColumn("answer_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("added_at", "integer", (column) => column.notNull())
      .addColumn("file_name", "text", (column) => column.notNull())
      .addColumn("media_type", "text", (column) => column.notNull())
      .addColumn("bytes", "integer", (column) => column.notNull())
      .addColumn("sha256", "text", (column) => column.notNull()),
    schema.createIndex("quiz_answer_files_by_course").on("quiz_answer_files").columns(["course_id"]),
    schema.createIndex("quiz_answer_files_by_attempt").on("quiz_answer_files").columns(["attempt_id"]),
    schema
      .createTable("quiz_grade_history")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("answer_id", "text", (column) => column.notNull())
      .addColumn("student_id", "text", (column) => column.notNull())
      .addColumn("manual_hundredths", "integer")
      .addColumn("comment", "text", (column) => column.notNull())
      .addColumn("levels", "text")
      .addColumn("graded_by", "text")
      .addColumn("graded_at", "integer")
      .addColumn("grade_version", "integer", (column) => column.notNull()),
    schema.createIndex("quiz_grade_history_by_course").on("quiz_grade_history").columns(["course_id"]),
    schema.createIndex("quiz_grade_history_by_answer").on("quiz_grade_history").columns(["answer_id"]),
  ],
};
