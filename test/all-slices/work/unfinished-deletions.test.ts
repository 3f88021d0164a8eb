/** Up to 0.4, jobs deleted the answers after their game or survey. A migration finishes what they haven't. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { sql } from "kysely";
import { slices } from "#app/slices.ts";
import { tablesOf } from "#engines/store/port.ts";
import { eachEngine } from "#engines/store/testing/each-engine.ts";
import { migrationsOf } from "#kernel/tables.ts";

const job = (name: string) =>
  `insert into jobs (id, name, input, state, attempt, due_at, fence, created_at, queue)
    values ('${name}', '${name}', '{}', 'waiting', 0, 0, 0, 0, '')`;

const rows = [
  `insert into surveys (id, course_id, description, questions, anonymous) values ('kept', 'c', '', '[]', 1)`,
  `insert into games (id, course_id, pace, settings, question_count, scored_count, phase, number, phase_started_at, locked,
    created_at, questions) values ('kept', 'c', 'live', '{}', 1, 1, 'lobby', 0, 0, 0, 0, '[]')`,
  ...["kept", "deleted"].flatMap((id) => [
    `insert into survey_participants (survey_id, student_id) values ('${id}', 'ada')`,
    `insert into survey_ballots (survey_id, position, answers) values ('${id}', 0, '[]')`,
    `insert into game_players (id, course_id, game_id, name, simulated, time_percent, removed, number, active_at)
      values ('${id}', 'c', '${id}', 'Owl', 0, 100, 0, 0, 0)`,
    `insert into game_answers (game_id, player_id, number, response, points, bonus, streak, elapsed_ms)
      values ('${id}', '${id}', 1, '{}', 0, 0, 0, 0)`,
  ]),
  ...["games.dropPlayers", "surveys.dropResponses", "kept"].map(job),
];

eachEngine("unfinished deletions", (engine) => {
  test("the answers of a deleted game or survey go with their jobs, and nothing else does", async (t) => {
    const store = await engine.open(t);
    const migrations = migrationsOf(slices);
    await store.migrate(migrations.filter(({ name }) => !name.endsWith("-finish-deletions")));
    await store.write(async ({ database }) => {
      for (const row of rows) await sql.raw(row).execute(tablesOf(database));
    });
    await store.migrate(migrations);
    for (const left of [
      "survey_id as id from survey_participants",
      "survey_id as id from survey_ballots",
      "game_id as id from game_players",
      "game_id as id from game_answers",
      "id from jobs",
    ]) {
      const { value } = await store.read((database) =>
        sql.raw<{ id: string }>(`select ${left}`).execute(tablesOf(database)),
      );
      assert.deepEqual(
        value.rows.map(({ id }) => id),
        ["kept"],
        left,
      );
    }
  });
});
