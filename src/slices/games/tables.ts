/** The tables of the games slice. */

import { z } from "zod";
import { flag, integer, json, real, text, textList } from "#kernel/declare/column.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { GameAnswer, type GameStage } from "./rules/views.ts";
import { type GamePace, GameSettings } from "./schema.ts";
import { FrozenQuestion } from "./stored-values.ts";

export const gamesTables = declareTables({
  /** What a game has beyond its activity, and where a live one stands. */
  games: table({
    columns: {
      id: text,
      course_id: text,
      pace: text.as<GamePace>(),
      /** They never change. */
      settings: json(GameSettings),
      /** How many questions count: all, or those that were asked if a live game ended early. */
      question_count: integer,
      /** How many of those have a correct answer. */
      scored_count: integer,
      /** Unique. Null for homework, and from a few hours after the game. */
      code: text.orNull,
      /** The game whose missed questions this one repeats, or null. */
      practice_of: text.orNull,
      /** The phase of a live game. It's over at the podium. */
      phase: text.as<GameStage["phase"]>(),
      /** The current question of a live game, from 1. */
      number: integer,
      phase_started_at: integer,
      locked: flag,
      created_at: integer,
      /** Only their keys can change. */
      questions: json(z.array(FrozenQuestion).readonly()),
      /** The ids of the graded work that its creator agreed to reveal. */
      confirmed_work: textList.orNull,
    },
    assistantsMay: { change: ["code", "phase", "number", "phase_started_at", "locked"] },
    key: ["id"],
    unique: { games_by_code: ["code"] },
    indexes: { games_by_course: ["course_id"] },
    personal: [],
  }),

  /** Someone who has joined a game. Totals aren't stored: they are the sums of the answers. */
  game_players: table({
    columns: {
      /** For a guest, their id in the room. */
      id: text,
      course_id: text,
      game_id: text,
      /** Null for guests and simulated players. */
      person_id: text.orNull,
      /** The name that other players see. */
      name: text,
      simulated: flag,
      /** From 0, or null without teams. */
      team: integer.orNull,
      /** The accommodation when they last connected, or got a question of their homework. 150 is time and a half. */
      time_percent: integer,
      /** Whether the host has removed them. They can't come back, and count nowhere. */
      removed: flag,
      /** In homework, the current question, from 1. One past the last at the podium. */
      number: integer,
      /** When they joined a live game. In homework, when the current question was shown. */
      active_at: integer,
      /** In homework, when the last question was answered or passed. */
      finished_at: integer.orNull,
    },
    key: ["id"],
    unique: { game_players_by_person: ["person_id", "game_id"] },
    indexes: { game_players_by_game: ["game_id"], game_players_by_course: ["course_id"] },
    personal: ["person_id", "name", "time_percent"],
    person: { theirs: ["person_id"], shown: { by: "games-played" }, inView: true },
  }),

  /** An answer. Its key allows one for each player and question, and only a corrected key changes it. */
  game_answers: table({
    columns: {
      game_id: text,
      player_id: text,
      /** The number of the question, from 1. */
      number: integer,
      person_id: text.orNull,
      response: json(GameAnswer),
      /** The share of the credit, from 0 to 1. Null for polls and word clouds. */
      fraction: real.orNull,
      /** Including the bonus. */
      points: integer,
      bonus: integer,
      /** Correct answers in a row, including this one. */
      streak: integer,
      /** How long it took, without the network's delay. */
      elapsed_ms: integer,
    },
    key: ["game_id", "player_id", "number"],
    indexes: { game_answers_by_person: ["person_id"] },
    distributedBy: "game_id",
    personal: ["person_id", "response", "fraction", "points"],
    person: { theirs: ["person_id"], shown: { by: "games-played" }, inView: true },
  }),
});

export type GamesTables = RowsOf<typeof gamesTables>;
export type GamesTable = GamesTables["games"] & ActivityRow;
export type GamePlayersTable = GamesTables["game_players"];
export type GameAnswersTable = GamesTables["game_answers"];

/** Declares an operation with these tables. */
export const operation = operationFor<GamesTables>();

/** Declares a job with these tables. */
export const job = jobFor<GamesTables>();

/** Declares a room with these tables. */
export const room = roomFor<GamesTables>();
