/**
 * The phases of a live game. Only a change of phase may loop over all players, so that everything else stays fast.
 *
 *     lobby ─► countdown ─► question ─► reveal ─► leaderboard ─► countdown … reveal ─► podium
 */
import { distributionOf } from "../rules/distribution.ts";
import { streakAfter } from "../rules/points.ts";
import { revealKey, timeLimitMs } from "../rules/questions.ts";
import { simulateAnswer } from "../rules/simulated.ts";
import { rank, rankTeams, topCount } from "../rules/standings.ts";
import type { GameStage } from "../rules/views.ts";
import {
  awaitAnswer,
  type Change,
  currentQuestion,
  type LiveGame,
  memberId,
  type StageColumns,
} from "./state.ts";

/** What a change of phase needs from the room. */
export interface Clocked {
  readonly now: number;
  readonly save: (change: Change) => void;
  readonly flush: () => void;
}

/** The most that is allowed for a slow connection. Players could gain more by delaying their heartbeats. */
export const delayMsMax = 500;
/** How long these phases last in a game that runs on a timer. */
const revealMs = 6_000;
const explanationMs = 5_000;
const leaderboardMs = 5_000;

/** When the time of this phase is up for players without an accommodation, or null if it has no limit. */
export function phaseEndsAt(game: LiveGame): number | null {
  const durationMs = phaseDurationMs(game);
  return durationMs === null ? null : game.row.phase_started_at + durationMs;
}

function phaseDurationMs(game: LiveGame): number | null {
  const { row, settings, reveal } = game;
  if (row.phase === "countdown") return settings.countdownSeconds * 1_000;
  if (row.phase === "question") return timeLimitMs(currentQuestion(game), settings);
  if (settings.pace !== "timer") return null;
  if (row.phase === "reveal") return revealMs + (reveal?.explanation ? explanationMs : 0);
  return row.phase === "leaderboard" ? leaderboardMs : null;
}

/** When the game moves on automatically. A question stays open for the player with the most time who hasn't answered. */
export function advancesAt(game: LiveGame): number | null {
  const durationMs = phaseDurationMs(game);
  if (durationMs === null || game.row.phase !== "question") return phaseEndsAt(game);
  const timeFactor = Math.max(100, ...game.awaited.keys()) / 100;
  return game.row.phase_started_at + Math.ceil(durationMs * timeFactor) + delayMsMax;
}

/** Moves on to the next phase. */
export function advance(game: LiveGame, room: Clocked): void {
  const { phase, number } = game.row;
  const isLast = number === game.questions.length;
  if (phase === "countdown") openQuestion(game, room);
  else if (phase === "question") closeQuestion(game, room);
  else if (phase === "reveal" && isLast) finish(game, room);
  else if (phase === "reveal" && currentQuestion(game).variant !== null) enter(game, "leaderboard", room);
  else if (phase !== "podium") startCountdown(game, room);
}

/** Ends the game. Answers to an open question still count, and questions that weren't asked don't. */
export function finish(game: LiveGame, room: Clocked): void {
  if (game.row.phase === "podium") return;
  if (game.row.phase === "question") closeQuestion(game, room);
  rankPlayers(game);
  const isScored = game.questions.map(({ variant }) => variant !== null);
  enter(game, "podium", room, finalColumns(game.row, isScored));
}

/** Where a game stands if it ends now. `isScored` says for each question whether it has a correct answer. */
export function finalColumns(
  { phase, number }: StageColumns,
  isScored: readonly boolean[],
): Partial<StageColumns> {
  const asked = phase === "countdown" ? number - 1 : number;
  const scored = isScored.slice(0, asked).filter(Boolean).length;
  return { phase: "podium", number: asked, question_count: asked, scored_count: scored };
}

/** Changes where the game stands, and saves that without waiting. */
export function updateStage(game: LiveGame, changes: Partial<StageColumns>, room: Clocked): void {
  game.row = { ...game.row, ...changes };
  const { phase, number, phase_started_at, locked, question_count, scored_count, course_id } = game.row;
  const columns = { phase, number, phase_started_at, locked, question_count, scored_count };
  room.save({ kind: "stage", columns, courseId: course_id });
  room.flush();
}

function enter(
  game: LiveGame,
  phase: GameStage["phase"],
  room: Clocked,
  more: Partial<StageColumns> = {},
): void {
  updateStage(game, { phase, phase_started_at: room.now, ...more }, room);
}

function startCountdown(game: LiveGame, room: Clocked): void {
  for (const player of game.players) player.answer = null;
  game.answered = 0;
  game.reveal = null;
  enter(game, "countdown", room, { number: game.row.number + 1 });
  if (game.settings.countdownSeconds === 0) openQuestion(game, room);
}

function openQuestion(game: LiveGame, room: Clocked): void {
  enter(game, "question", room);
  expectAnswers(game);
}

/** Works out whom an open question waits for. Someone who has walked away only holds up one question. */
export function expectAnswers(game: LiveGame): void {
  for (const player of game.players)
    if (!player.wasSilent || player.row.simulated || game.present.has(memberId(player)))
      awaitAnswer(game, player);
  const question = currentQuestion(game);
  const limitMs = timeLimitMs(question, game.settings);
  const seed = `${game.row.id} ${game.row.number}`;
  game.simulated = game.players
    .filter(({ row }) => row.simulated)
    .map((player, index) => ({ player, ...simulateAnswer(question, { index, seed, limitMs }) }))
    .filter(({ player }) => player.answer === null)
    .sort((one, other) => one.elapsedMs - other.elapsedMs);
}

function closeQuestion(game: LiveGame, room: Clocked): void {
  settleQuestion(game);
  enter(game, "reveal", room);
}

/** Adds the answers to the current question to the totals. Call it once for each question. */
export function settleQuestion(game: LiveGame): void {
  const question = currentQuestion(game);
  for (const player of game.players) {
    player.points += player.answer?.points ?? 0;
    player.streak = streakAfter(question, player.answer, player.streak);
    player.wasSilent = player.answer === null;
  }
  game.awaited.clear();
  game.simulated = [];
  summarizeAnswers(game);
  rankPlayers(game);
}

/** Works out the reveal of the current question. */
export function summarizeAnswers(game: LiveGame): void {
  const question = currentQuestion(game);
  const answers = game.players.map(({ answer }) => answer).filter((answer) => answer !== null);
  const muted = new Set([...game.muted].map((id) => game.members.get(id)?.answer));
  const quotable = answers.filter((answer) => !muted.has(answer));
  game.reveal = { ...revealKey(question), distribution: distributionOf(question, answers, quotable) };
}

/** Works out the leaderboard and everyone's place. */
export function rankPlayers(game: LiveGame): void {
  const ranked = rank(game.players);
  for (const { entry, place, behind } of ranked) {
    entry.place = place;
    entry.behind = behind;
  }
  game.rankedCount = ranked.length;
  game.top = ranked.slice(0, topCount).map(({ entry: { row, points, streak, answer }, place }) => ({
    place,
    name: row.name,
    points,
    gained: game.reveal === null ? 0 : (answer?.points ?? 0),
    streak,
    team: row.team,
  }));
  if (game.settings.teamCount > 0)
    game.teams = rankTeams(game.players.map(({ row, points }) => ({ team: row.team, points })));
}
