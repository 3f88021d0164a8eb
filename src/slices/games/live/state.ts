/** A live game in its owner's memory. `load.ts` builds it from the tables, and `step.ts` changes it. */
import { present } from "#base/assert.ts";
import type { GameHead } from "../game/games.ts";
import type { ExamsAtRisk } from "../game/source.ts";
import { nameKey } from "../rules/names.ts";
import type { ScoredAnswer } from "../rules/points.ts";
import type { Question } from "../rules/questions.ts";
import type { GameAnswer, GameReveal, GameStanding, TeamStanding } from "../rules/views.ts";
import type { GameSettings } from "../schema.ts";
import type { GameAnswersTable, GamePlayersTable, GamesTable } from "../tables.ts";

/** What the policy finds out about someone in the course. */
export interface Profile {
  readonly isHost: boolean;
  readonly isInstructor?: boolean;
  readonly name: string;
  readonly timeFactor: number;
  /** What starting the game would give away. Only for hosts, and only in the lobby. */
  readonly exams: ExamsAtRisk | null;
}

export interface Player {
  row: GamePlayersTable;
  /** Like `streak`, `place` and `behind`, it only changes at a reveal, so it can't give the key away. */
  points: number;
  streak: number;
  place: number | null;
  behind: number;
  /** To the current question. */
  answer: ScoredAnswer | null;
  /** Whether the player didn't answer the previous question. */
  wasSilent: boolean;
}

export type StageColumns = Pick<
  GamesTable,
  "phase" | "number" | "phase_started_at" | "locked" | "question_count" | "scored_count"
>;

export interface LiveGame {
  row: GameHead;
  readonly settings: GameSettings;
  readonly questions: readonly Question[];
  /** By their id in the room, including removed ones. */
  readonly members: Map<string, Player>;
  /** By `nameKey`. Names of removed players stay taken. */
  readonly names: Map<string, Player>;
  /** In the order of joining, without removed ones. */
  players: Player[];
  readonly teamSizes: number[];
  /** The ids of the members who are connected. */
  readonly present: Set<string>;
  readonly presentHosts: Set<string>;
  /** The members whose typed answers stay off the projector. */
  readonly muted: Set<string>;
  /** How many have answered the current question. */
  answered: number;
  /** Whose answers the current question waits for, by their `time_percent`. No set is empty. */
  readonly awaited: Map<number, Set<Player>>;
  /** What simulated players will answer to the current question, earliest first. */
  simulated: { readonly player: Player; readonly answer: GameAnswer; readonly elapsedMs: number }[];
  /** These are worked out once at each reveal. */
  reveal: GameReveal | null;
  top: GameStanding[];
  teams: TeamStanding[];
  rankedCount: number;
}

/** What the step asks to have saved. */
export type Change =
  | { readonly kind: "player"; readonly row: GamePlayersTable }
  | { readonly kind: "answer"; readonly row: GameAnswersTable }
  | { readonly kind: "stage"; readonly columns: StageColumns; readonly courseId: string };

/** A player's id in the room. */
export const memberId = ({ row }: Player): string => row.person_id ?? row.id;

/** Only call it after the lobby. */
export const currentQuestion = ({ questions, row }: LiveGame): Question =>
  present(questions[row.number - 1], "a question has been asked");

/** Adds a player who has just joined or was loaded. */
export function addPlayer(game: LiveGame, row: GamePlayersTable): Player {
  const player: Player = {
    row,
    points: 0,
    streak: 0,
    place: null,
    behind: 0,
    answer: null,
    wasSilent: false,
  };
  game.members.set(memberId(player), player);
  game.names.set(nameKey(row.name), player);
  if (!row.removed) {
    game.players.push(player);
    countInTeam(game, row.team, 1);
  }
  return player;
}

export function countInTeam({ teamSizes }: LiveGame, team: number | null, change: 1 | -1): void {
  if (team !== null) teamSizes[team] = (teamSizes[team] ?? 0) + change;
}

/** Makes the open question wait for this player. */
export function awaitAnswer({ awaited, row }: LiveGame, player: Player): void {
  if (row.phase !== "question" || player.answer !== null) return;
  const percent = player.row.time_percent;
  awaited.set(percent, (awaited.get(percent) ?? new Set<Player>()).add(player));
}

export function stopAwaiting({ awaited }: LiveGame, player: Player): void {
  const others = awaited.get(player.row.time_percent);
  if (others?.delete(player) && others.size === 0) awaited.delete(player.row.time_percent);
}
