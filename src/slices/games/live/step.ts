/** What each message does to a live game. Joining and answering take the same time for any number of players. */
import { Refusal } from "#kernel/declare/errors.ts";
import type { Member, RoomContext, RoomInput } from "#kernel/declare/room.ts";
import { newAnswerRow, newPlayerRow } from "../game/players.ts";
import { requireNoExam } from "../game/source.ts";
import { isOwnName, nameKey, requireAllowedName } from "../rules/names.ts";
import { scoreAnswer, tooLate } from "../rules/points.ts";
import type { GameAnswer } from "../rules/views.ts";
import { playersMax } from "../schema.ts";
import type { GamePlayersTable } from "../tables.ts";
import type { gameMessages } from "./messages.ts";
import {
  advance,
  advancesAt,
  delayMsMax,
  finish,
  rankPlayers,
  summarizeAnswers,
  updateStage,
} from "./phases.ts";
import {
  addPlayer,
  awaitAnswer,
  type Change,
  countInTeam,
  currentQuestion,
  type LiveGame,
  memberId,
  type Player,
  type Profile,
  stopAwaiting,
} from "./state.ts";

export type GameInput = RoomInput<typeof gameMessages, Profile>;
type Room = RoomContext<Change>;

const removedMessage = "The host has removed you from this game.";

const timePercentOf = (profile: Profile | null) => Math.round(100 * (profile?.timeFactor ?? 1));

/** Changes the game in place. A refusal changes nothing. */
export function step(game: LiveGame, input: GameInput, room: Room): void {
  if (input.type === "answer") answer(game, input, room);
  else if (input.type === "join") join(game, input.member, input.data.name, room);
  else if (input.type === "chooseTeam")
    chooseTeam(game, requirePlayer(game, input.member), input.data.team, room);
  else if (input.type === "connected") connect(game, input.member, room);
  else if (input.type === "disconnected") disconnect(game, input.member);
  else if (input.type === "timer") tick(game, room);
  else control(game, input, room);
}

/** When the game next needs a `timer`. */
export function wakeAt(game: LiveGame): number | null {
  const [next] = game.simulated;
  return next === undefined ? advancesAt(game) : game.row.phase_started_at + next.elapsedMs;
}

function tick(game: LiveGame, room: Room): void {
  const due = game.simulated.filter(({ elapsedMs }) => game.row.phase_started_at + elapsedMs <= room.now);
  game.simulated = game.simulated.slice(due.length);
  for (const { player, ...given } of due) record(game, player, given, room);
  if (due.length > 0) closeIfAllAnswered(game, room);
  if ((advancesAt(game) ?? Infinity) <= room.now) advance(game, room);
}

/** People also connect again when their profile changes, such as when they get an accommodation. */
function connect(game: LiveGame, { id, profile, isMuted }: Member<Profile>, room: Room): void {
  if (isMuted) game.muted.add(id);
  else game.muted.delete(id);
  const player = game.members.get(id);
  if (profile?.isHost) game.presentHosts.add(id);
  else if (player === undefined) requireOpen(game, profile);
  else if (player.row.removed) throw new Refusal("removed", removedMessage);
  game.present.add(id);
  if (player?.row.removed !== false) return;
  if (player.row.time_percent !== timePercentOf(profile)) {
    stopAwaiting(game, player);
    updatePlayer(player, { time_percent: timePercentOf(profile) }, room);
  }
  awaitAnswer(game, player);
}

function disconnect({ present, presentHosts }: LiveGame, { id }: Member<Profile>): void {
  present.delete(id);
  presentHosts.delete(id);
}

function requireOpen({ row, members }: LiveGame, profile: Profile | null): void {
  if (row.phase === "podium") throw new Refusal("game_over", "This game is over.");
  if (row.locked) throw new Refusal("game_locked", "This game is locked. Ask the host to let you in.");
  // Guests can't take the seats of the people in the course.
  if (profile === null && members.size >= playersMax) throw new Refusal("game_full", "This game is full.");
}

function requirePlayer(game: LiveGame, { id }: Member<Profile>): Player {
  const player = game.members.get(id);
  if (player === undefined) throw new Refusal("not_joined", "Choose a name first.");
  if (player.row.removed) throw new Refusal("removed", removedMessage);
  return player;
}

/** Joining again, such as from a second tab, changes nothing. */
function join(game: LiveGame, member: Member<Profile>, name: string, room: Room): void {
  if (game.members.has(member.id)) return void requirePlayer(game, member);
  const { profile } = member;
  requireOpen(game, profile);
  if (member.isMuted && !isOwnName(name, profile?.name))
    throw new Refusal("muted", "While you're muted, you can only play under your own name.");
  requireAllowedName(name, { accountName: profile?.name ?? null, isTaken: game.names.has(nameKey(name)) });
  const { teamSizes } = game;
  const row = newPlayerRow(game.row, {
    id: profile === null ? member.id : room.newId(),
    person_id: profile === null ? null : member.id,
    name,
    team: teamSizes.length === 0 ? null : teamSizes.indexOf(Math.min(...teamSizes)),
    time_percent: timePercentOf(profile),
    active_at: room.now,
  });
  awaitAnswer(game, addPlayer(game, row));
  room.save({ kind: "player", row });
}

function chooseTeam(game: LiveGame, player: Player, team: number, room: Room): void {
  if (game.row.phase !== "lobby")
    throw new Refusal("game_started", "You can't change teams once the game has started.");
  if (team >= game.teamSizes.length) throw new Refusal("no_such_team", "This game has no such team.");
  countInTeam(game, player.row.team, -1);
  countInTeam(game, team, 1);
  updatePlayer(player, { team }, room);
}

function updatePlayer(player: Player, changes: Partial<GamePlayersTable>, room: Room): void {
  player.row = { ...player.row, ...changes };
  room.save({ kind: "player", row: player.row });
}

/** Only the server's clock counts. The question reached the player half a round trip late, and so did the answer. */
function answer(game: LiveGame, input: Extract<GameInput, { type: "answer" }>, room: Room): void {
  const player = requirePlayer(game, input.member);
  const { number, ...given } = input.data;
  const { row } = game;
  if (number > row.number || row.phase === "lobby" || (number === row.number && row.phase === "countdown"))
    throw new Refusal("too_early", "This question isn't open yet.");
  if (number === row.number && player.answer !== null)
    throw new Refusal("already_answered", "You've already answered this question.");
  if (number !== row.number || row.phase !== "question") throw tooLate();
  const delayMs = Math.min(input.roundTripMs, delayMsMax);
  const elapsedMs = Math.max(0, Math.round(input.receivedAt - row.phase_started_at - delayMs));
  record(game, player, { answer: given, elapsedMs }, room);
  closeIfAllAnswered(game, room);
}

function record(
  game: LiveGame,
  player: Player,
  given: { readonly answer: GameAnswer; readonly elapsedMs: number },
  room: Room,
): void {
  player.answer = scoreAnswer(currentQuestion(game), given.answer, {
    settings: game.settings,
    elapsedMs: given.elapsedMs,
    timeFactor: player.row.time_percent / 100,
    streak: player.streak,
    isSimulated: player.row.simulated,
  });
  game.answered += 1;
  stopAwaiting(game, player);
  room.save({ kind: "answer", row: newAnswerRow(player.row, game.row.number, player.answer) });
}

function closeIfAllAnswered(game: LiveGame, room: Room): void {
  if (game.row.phase === "question" && game.awaited.size === 0) advance(game, room);
}

function control(
  game: LiveGame,
  input: Extract<GameInput, { type: "next" | "end" | "lock" | "kick" }>,
  room: Room,
): void {
  const { profile } = input.member;
  if (profile?.isHost !== true) throw new Refusal("forbidden", "Only the host can do this.");
  const { phase, number } = game.row;
  if (phase === "podium") return;
  const endsQuestion =
    phase === "question" &&
    (input.type === "end" ||
      (input.type === "next" && input.data.phase === phase && input.data.number === number));
  const cutsPoints = endsQuestion && (input.type === "end" || currentQuestion(game).variant !== null);
  if (cutsPoints && game.row.graded && profile.isInstructor !== true && advancesAt(game) !== null)
    throw new Refusal(
      "forbidden",
      "Students who haven't answered would lose points, so only an instructor can end this question early.",
    );
  if (input.type === "end") finish(game, room);
  else if (input.type === "lock") updateStage(game, { locked: input.data.isLocked }, room);
  else if (input.type === "kick") kick(game, input.data.name, room, profile.isInstructor === true);
  else if (game.players.length === 0) throw new Refusal("no_players", "Wait until someone has joined.");
  else if (input.data.phase === phase && input.data.number === number) {
    // Only at the start. Otherwise one student could halt the class by opening the quiz.
    if (phase === "lobby" && profile.exams !== null)
      requireNoExam(profile.exams, {
        revealsExam: input.data.revealsExam,
        isInstructor: profile.isInstructor === true,
      });
    advance(game, room);
  }
}

/** Takes the player off the projector immediately, with what they typed. */
function kick(game: LiveGame, name: string, room: Room, isInstructor: boolean): void {
  const player = game.names.get(nameKey(name));
  if (player?.row.removed !== false) throw new Refusal("not_found", "No player has this name.");
  if (!isInstructor && game.row.graded && player.row.person_id !== null)
    throw new Refusal(
      "forbidden",
      "This student would lose their grade, so only an instructor can remove them.",
    );
  updatePlayer(player, { removed: true }, room);
  game.players = game.players.filter((other) => other !== player);
  game.simulated = game.simulated.filter((planned) => planned.player !== player);
  countInTeam(game, player.row.team, -1);
  stopAwaiting(game, player);
  if (player.answer !== null) game.answered -= 1;
  if (game.reveal !== null) summarizeAnswers(game);
  if (game.rankedCount > 0) rankPlayers(game);
  // A host who was playing along goes on hosting.
  if (!game.presentHosts.has(memberId(player))) room.kick(memberId(player), "removed", removedMessage);
  closeIfAllAnswered(game, room);
}
