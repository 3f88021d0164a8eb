/** What the members of a live game see. The shared view stands still while answers arrive, so it isn't sent again. */
import type { Member } from "#kernel/declare/room.ts";
import { suggestedName } from "../rules/names.ts";
import { outcomeOf } from "../rules/points.ts";
import type { GamePlayer, GameQuestion, GameStage } from "../rules/views.ts";
import { phaseEndsAt } from "./phases.ts";
import { currentQuestion, type LiveGame, type Player, type Profile } from "./state.ts";

const namesShownMax = 100;

export interface LiveView extends GameStage {
  /** Guests need it to load the images of questions. */
  readonly code: string | null;
  readonly hasHost: boolean;
}

export interface HostView {
  readonly courseId: string;
  readonly playerCount: number;
  readonly answered: number;
  readonly isLocked: boolean;
  /** The players who joined last, newest first. */
  readonly newest: readonly { readonly name: string; readonly team: number | null }[];
}

export interface PersonalView {
  /** Null until they have joined. */
  readonly player: GamePlayer | null;
  readonly isGuest?: true;
  /** Only for people who are signed in and haven't joined. */
  readonly suggestedName?: string;
  /** Only for people who teach the course. */
  readonly host?: HostView;
}

/** What everyone sees. The key is only in `reveal`, which is null while a question is open. */
export function view(game: LiveGame): LiveView {
  const { phase, title, number, question_count, phase_started_at, code } = game.row;
  const showsStandings = phase === "leaderboard" || phase === "podium";
  return {
    phase,
    title,
    number,
    questionCount: question_count,
    teamCount: game.settings.teamCount,
    startedAt: phase_started_at,
    endsAt: phaseEndsAt(game),
    question: shownQuestion(game),
    reveal: phase === "reveal" ? game.reveal : null,
    top: showsStandings ? game.top : [],
    teams: showsStandings ? game.teams : [],
    code,
    hasHost: game.presentHosts.size > 0,
  };
}

function shownQuestion(game: LiveGame): GameQuestion | null {
  const { phase } = game.row;
  if (phase === "countdown") return { ...currentQuestion(game).shown, options: [] };
  return phase === "question" || phase === "reveal" ? currentQuestion(game).shown : null;
}

/** What only this member sees. */
export function personalView(game: LiveGame, { id, profile }: Member<Profile>): PersonalView {
  const joined = game.members.get(id);
  const player = joined?.row.removed === false ? playerView(game, joined) : null;
  if (profile === null) return { player, isGuest: true };
  return {
    player,
    ...(player === null ? { suggestedName: suggestedName(profile.name) } : {}),
    ...(profile.isHost ? { host: hostView(game) } : {}),
  };
}

function playerView(game: LiveGame, { row, points, streak, place, behind, answer }: Player): GamePlayer {
  return {
    name: row.name,
    team: row.team,
    timeFactor: row.time_percent / 100,
    points,
    streak,
    place,
    playerCount: game.rankedCount,
    behind,
    // The answer is cleared together with the outcome, so that everyone gets an identical frame for the next question.
    answer: game.row.phase === "leaderboard" ? null : (answer?.response ?? null),
    outcome: game.row.phase === "reveal" ? outcomeOf(answer) : null,
  };
}

function hostView({ row, players, answered }: LiveGame): HostView {
  return {
    courseId: row.course_id,
    playerCount: players.length,
    answered,
    isLocked: row.locked,
    newest: players
      .slice(-namesShownMax)
      .reverse()
      .map(({ row: { name, team } }) => ({ name, team })),
  };
}
