/** Generated from tables.ts by `npm run migration`. A migration that was released never changes. */
import { dropColumns, migration } from "#kernel/schema/migration.ts";

export const migrations = [
  migration("games/0001-initial", [
    {
      createTable: "games",
      columns: {
        id: "text not null",
        course_id: "text not null",
        title: "text not null",
        pace: "text not null",
        settings: "json not null",
        question_count: "integer not null",
        scored_count: "integer not null",
        code: "text",
        graded: "flag not null",
        practice_of: "text",
        closes_at: "integer",
        phase: "text not null",
        number: "integer not null",
        phase_started_at: "integer not null",
        locked: "flag not null",
        created_at: "integer not null",
        version: "integer not null",
        updated_by: "text not null",
        updated_at: "integer not null",
        questions: "json not null",
        confirmed_work: "json",
      },
      key: ["id"],
    },
    { createIndex: "games_by_code", on: "games", columns: ["code"], isUnique: true },
    { createIndex: "games_by_course", on: "games", columns: ["course_id"] },
    { createIndex: "games_by_closing", on: "games", columns: ["closes_at"] },
    {
      createTable: "game_players",
      columns: {
        id: "text not null",
        course_id: "text not null",
        game_id: "text not null",
        person_id: "text",
        name: "text not null",
        simulated: "flag not null",
        team: "integer",
        time_percent: "integer not null",
        removed: "flag not null",
        number: "integer not null",
        active_at: "integer not null",
        finished_at: "integer",
      },
      key: ["id"],
    },
    {
      createIndex: "game_players_by_person",
      on: "game_players",
      columns: ["person_id", "game_id"],
      isUnique: true,
    },
    { createIndex: "game_players_by_game", on: "game_players", columns: ["game_id"] },
    { createIndex: "game_players_by_course", on: "game_players", columns: ["course_id"] },
    {
      createTable: "game_answers",
      columns: {
        game_id: "text not null",
        player_id: "text not null",
        number: "integer not null",
        person_id: "text",
        response: "json not null",
        fraction: "real",
        points: "integer not null",
        bonus: "integer not null",
        streak: "integer not null",
        elapsed_ms: "integer not null",
      },
      key: ["game_id", "player_id", "number"],
    },
    { createIndex: "game_answers_by_person", on: "game_answers", columns: ["person_id"] },
  ]),
  migration("games/0002-move-to-activities", [
    {
      moveRows: `insert into activities (id, course_id, kind, title, published, version, updated_by, updated_at,
          facts_cursor, closes_at, graded, points_max_hundredths, ended_at)
        select own.id, own.course_id, 'game', own.title, 1, own.version, own.updated_by, own.updated_at,
          '', own.closes_at, own.graded, 100 * own.scored_count, case when own.phase = 'podium' then
          own.phase_started_at end
        from games as own`,
    },
    { dropIndex: "games_by_closing" },
    ...dropColumns("games", ["title", "graded", "closes_at", "version", "updated_by", "updated_at"]),
  ]),
  migration("games/0003-finish-deletions", [
    // Up to 0.4, a job deleted the players after their game.
    { moveRows: "delete from game_answers where game_id not in (select id from games)" },
    { moveRows: "delete from game_players where game_id not in (select id from games)" },
    { moveRows: "delete from jobs where name = 'games.dropPlayers'" },
  ]),
];
