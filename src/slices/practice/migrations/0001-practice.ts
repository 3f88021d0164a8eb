/** Practice rounds, flashcards and the personal path. */
import type { Migration } from "#engines/store/port.ts";

export const practice: Migration = {
  name: "practice/0001-practice",
  up: (schema) => [
    schema
      .createTable("practice_rules")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("subject_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("rule", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_rules_key", ["course_id", "subject_id"]),
    schema
      .createTable("practice_sources")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("material_id", "text", (column) => column.notNull())
      .addColumn("revision", "integer", (column) => column.notNull())
      .addColumn("reading_minutes", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_sources_key", ["course_id", "material_id"]),
    schema
      .createTable("practice_extracts")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("material_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("prompt", "text", (column) => column.notNull())
      .addColumn("content", "text", (column) => column.notNull())
      .addColumn("quote", "text", (column) => column.notNull())
      .addColumn("heading", "text", (column) => column.notNull())
      .addColumn("place", "text", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_extracts_key", ["course_id", "id", "material_id"]),
    schema
      .createTable("practice_rounds")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("kind", "text", (column) => column.notNull())
      .addColumn("skill_id", "text")
      .addColumn("started_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_rounds_key", ["course_id", "id"]),
    schema
      .createIndex("practice_rounds_by_person")
      .on("practice_rounds")
      .columns(["person_id", "course_id", "started_at"]),
    schema
      .createTable("practice_answers")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("round_id", "text", (column) => column.notNull())
      .addColumn("position", "integer", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("question_id", "text", (column) => column.notNull())
      .addColumn("item_version", "integer")
      .addColumn("content", "text")
      .addColumn("seed", "integer", (column) => column.notNull())
      .addColumn("skill_id", "text", (column) => column.notNull())
      .addColumn("reason", "text", (column) => column.notNull())
      .addColumn("response", "text")
      .addColumn("credit", "real")
      .addColumn("answered_at", "integer")
      .addColumn("duration_ms", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_answers_key", ["course_id", "round_id", "position"]),
    schema
      .createIndex("practice_answers_by_person")
      .on("practice_answers")
      .columns(["person_id", "course_id", "answered_at"]),
    schema
      .createTable("practice_cards")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("card_id", "text", (column) => column.notNull())
      .addColumn("reviews", "text", (column) => column.notNull())
      .addColumn("reviewed_at", "integer", (column) => column.notNull())
      .addColumn("due_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_cards_key", ["course_id", "person_id", "card_id"]),
    schema.createIndex("practice_cards_by_person").on("practice_cards").columns(["person_id", "reviewed_at"]),
    schema
      .createTable("practice_suggestions")
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("day", "integer", (column) => column.notNull())
      .addColumn("step_id", "text", (column) => column.notNull())
      .addColumn("reason", "text", (column) => column.notNull())
      .addColumn("outcome", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("practice_suggestions_key", ["course_id", "person_id", "day", "step_id"]),
    schema.createIndex("practice_suggestions_by_person").on("practice_suggestions").columns(["person_id"]),
    schema
      .createTable("learner_profiles")
      .addColumn("person_id", "text", (column) => column.notNull())
      .addColumn("goal", "text")
      .addColumn("interests", "text", (column) => column.notNull())
      .addColumn("minutes_per_week", "integer")
      .addPrimaryKeyConstraint("learner_profiles_key", ["person_id"]),
  ],
};
