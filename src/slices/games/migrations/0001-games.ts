/** Games, their players and their answers. */
import type { Migration } from "#engines/store/port.ts";

export const games: Migration = {
  name: "games/0001-games",
  up: (schema) => [
    schema
      .createTable("games")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("title", "text", (column) => column.notNull())
      .addColumn("pace", "text", (column) => column.notNull())
      .addColumn("settings", "text", (column) => column.notNull())
      .addColumn("question_count", "integer", (column) => column.notNull())
      .addColumn("scored_count", "integer", (column) => column.notNull())
      .addColumn("code", "text")
      .addColumn("graded", "integer", (column) => column.notNull())
      .addColumn("practice_of", "text")
      .addColumn("closes_at", "integer")
      .addColumn("phase", "text", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("phase_started_at", "integer", (column) => column.notNull())
      .addColumn("locked", "integer", (column) => column.notNull())
      .addColumn("created_at", "integer", (column) => column.notNull())
      .addColumn("version", "integer", (column) => column.notNull())
      .addColumn("updated_by", "text", (column) => column.notNull())
      .addColumn("updated_at", "integer", (column) => column.notNull())
      .addColumn("questions", "text", (column) => column.notNull()),
    schema.createIndex("games_by_course").on("games").columns(["course_id"]),
    schema.createIndex("games_by_code").on("games").columns(["code"]).unique(),
    schema.createIndex("games_by_closing").on("games").columns(["closes_at"]),
    schema
      .createTable("game_players")
      .addColumn("id", "text", (column) => column.notNull().primaryKey())
      .addColumn("course_id", "text", (column) => column.notNull())
      .addColumn("game_id", "text", (column) => column.notNull())
      .addColumn("person_id", "text")
      .addColumn("name", "text", (column) => column.notNull())
      .addColumn("simulated", "integer", (column) => column.notNull())
      .addColumn("team", "integer")
      .addColumn("time_percent", "integer", (column) => column.notNull())
      .addColumn("removed", "integer", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("active_at", "integer", (column) => column.notNull())
      .addColumn("finished_at", "integer"),
    schema.createIndex("game_players_by_game").on("game_players").columns(["game_id"]),
    schema.createIndex("game_players_by_course").on("game_players").columns(["course_id"]),
    schema
      .createIndex("game_players_by_person")
      .on("game_players")
      .columns(["person_id", "game_id"])
      .unique(),
    schema
      .createTable("game_answers")
      .addColumn("game_id", "text", (column) => column.notNull())
      .addColumn("player_id", "text", (column) => column.notNull())
      .addColumn("number", "integer", (column) => column.notNull())
      .addColumn("person_id", "text")
      .addColumn("response", "text", (column) => column.notNull())
      .addColumn("fraction", "real")
      .addColumn("points", "integer", (column) => column.notNull())
      .addColumn("bonus", "integer", (column) => column.notNull())
      .addColumn("streak", "integer", (column) => column.notNull())
      .addColumn("elapsed_ms", "integer", (column) => column.notNull())
      .addPrimaryKeyConstraint("game_answers_key", ["game_id", "player_id", "number"]),
    schema.createIndex("game_answers_by_person").on("game_answers").columns(["person_id"]),
  ],
};
