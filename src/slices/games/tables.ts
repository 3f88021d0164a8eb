/** The tables of the games slice. */
import { jobFor } from "#kernel/declare/job.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { roomFor } from "#kernel/declare/room.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";
import type { GameStage } from "./rules/views.ts";
import type { GamePace } from "./schema.ts";

/** A game, and where a live one stands. */
export interface GamesTable extends Versioned {
  id: string;
  course_id: string;
  title: string;
  pace: GamePace;
  /** JSON: `GameSettings`. They never change. */
  settings: string;
  /** JSON: a list of `FrozenQuestion`. They never change. */
  questions: string;
  /** How many questions count: all, or those that were asked if a live game ended early. */
  question_count: number;
  /** How many of those have a correct answer. */
  scored_count: number;
  /** Unique. Null for homework, and from a few hours after the game. */
  code: string | null;
  graded: 0 | 1;
  /** The game whose missed questions this one repeats, or null. */
  practice_of: string | null;
  /** The ids of the graded work that its creator agreed to reveal, as JSON. */
  confirmed_work?: string | null | undefined;
  /** When homework is due, or null. */
  closes_at: number | null;
  /** Of a live game. It's over at the podium. */
  phase: GameStage["phase"];
  /** The current question of a live game, from 1. */
  number: number;
  phase_started_at: number;
  locked: 0 | 1;
  created_at: number;
}

/** Someone who has joined a game. Totals aren't stored: they are the sums of the answers. */
export interface GamePlayersTable {
  /** For a guest, their id in the room. */
  id: string;
  course_id: string;
  game_id: string;
  /** Null for guests and simulated players. */
  person_id: string | null;
  /** The name that other players see. */
  name: string;
  simulated: 0 | 1;
  /** From 0, or null without teams. */
  team: number | null;
  /** The accommodation when they last connected, or got a question of their homework. 150 is time and a half. */
  time_percent: number;
  /** Whether the host has removed them. They can't come back, and count nowhere. */
  removed: 0 | 1;
  /** In homework, the current question, from 1. One past the last at the podium. */
  number: number;
  /** When they joined a live game. In homework, when the current question was shown. */
  active_at: number;
  /** In homework, when the last question was answered or passed. */
  finished_at: number | null;
}

/** An answer. Its key allows one for each player and question, and it never changes. */
export interface GameAnswersTable {
  game_id: string;
  player_id: string;
  /** Of the question, from 1. */
  number: number;
  person_id: string | null;
  /** JSON: a `GameAnswer`. */
  response: string;
  /** The share of the credit, from 0 to 1. Null for polls and word clouds. */
  fraction: number | null;
  /** Including the bonus. */
  points: number;
  bonus: number;
  /** Correct answers in a row, including this one. */
  streak: number;
  /** How long it took, without the network's delay. */
  elapsed_ms: number;
}

export interface GamesTables {
  games: GamesTable;
  game_players: GamePlayersTable;
  game_answers: GameAnswersTable;
}

/** All tables, with the columns that contain personal data. */
export const gamesTables: Readonly<Record<keyof GamesTables, TableFacts>> = {
  games: { personal: ["updated_by"] },
  game_players: { personal: ["person_id", "name", "time_percent"] },
  game_answers: { personal: ["person_id", "response", "fraction", "points"], distributedBy: "game_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<GamesTables>();

/** Declares a job with these tables. */
export const job = jobFor<GamesTables>();

/** Declares a room with these tables. */
export const room = roomFor<GamesTables>();
