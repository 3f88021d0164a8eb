import type { Kysely } from "kysely";
import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { changedBy } from "#slices/courses/api.ts";
import { personById } from "#slices/identity/api.ts";
import { isOver, withOwnDate } from "../game/games.ts";
import { loadTotals, storedAnswer } from "../game/players.ts";
import { playsHomework } from "../policy.ts";
import { hidesMarks } from "../results/results.ts";
import { suggestedName } from "../rules/names.ts";
import { outcomeOf } from "../rules/points.ts";
import { revealKey } from "../rules/questions.ts";
import { rank, topCount } from "../rules/standings.ts";
import { GamePlayer, GameStage } from "../rules/views.ts";
import { gameIdField } from "../schema.ts";
import { type GamesTable, type GamesTables, operation } from "../tables.ts";
import { loadProgress, type Progress, playRefusals, requireGameKeys } from "./progress.ts";

const noMarks = { outcome: null, points: 0, streak: 0 };

/** The output has the same types as a live game, without the countdown and the leaderboard between questions. */
export const getHomework = operation({
  name: "games.getHomework",
  summary: "Shows where you are in a game that you play on your own.",
  kind: "read",
  input: z.strictObject({ gameId: gameIdField }),
  output: z.object({
    courseId: z.string(),
    stage: GameStage,
    player: GamePlayer.nullable().meta({ description: "Null until you have started." }),
    suggestedName: z.string(),
    canPlayAgain: z.boolean(),
    hidesMarks: z.boolean().meta({
      description: "True while you play a graded game. It then has no solution, outcome, points or streak.",
    }),
    now: z.int().meta({ description: "The server's clock, in milliseconds UTC." }),
  }),
  clockFields: ["now"],
  policy: playsHomework,
  refusals: { exam_in_progress: playRefusals.exam_in_progress },
  async handle({ found, actor, db, now, slices }) {
    const row = await withOwnDate(db, found.row, changedBy(actor));
    const personId = changedBy(actor);
    const allowed = await requireGameKeys({ database: db, actor, now, slices }, found);
    const progress = await loadProgress(db, row, personId, exactTime(now));
    const phase: GameStage["phase"] = progress?.phase ?? (isOver(row, now) ? "podium" : "lobby");
    const isHiding = hidesMarks(row) && phase !== "podium";
    const keys = isHiding ? null : allowed;
    const ranked = phase === "podium" ? await rankPlayers(db, row) : [];
    const own = ranked.find(({ entry }) => entry.id === progress?.player.id);
    const standing = { place: own?.place ?? null, behind: own?.behind ?? 0, playerCount: ranked.length };
    const asked = phase === "podium" ? null : progress;
    return {
      courseId: row.course_id,
      stage: {
        phase,
        title: row.title,
        number: Math.min(progress?.player.number ?? 0, row.question_count),
        questionCount: row.question_count,
        teamCount: 0,
        startedAt: progress?.player.active_at ?? row.created_at,
        endsAt: asked?.phase === "question" ? asked.endsAt : null,
        question: asked?.question.shown ?? null,
        reveal:
          asked?.phase === "reveal"
            ? { ...revealKey({ ...asked.question, keys }), distribution: null }
            : null,
        top: ranked.slice(0, topCount).map(({ entry: { name, points }, place }) => ({
          place,
          name,
          points,
          gained: 0,
          streak: 0,
          team: null,
        })),
        teams: [],
      },
      player: progress && { ...playerView(progress, keys !== null), ...standing, ...(isHiding && noMarks) },
      suggestedName: phase === "lobby" ? suggestedName((await personById(db, personId))?.name ?? "") : "",
      canPlayAgain: row.practice_of !== null && !isOver(row, now),
      hidesMarks: isHiding,
      now: exactTime(now),
    };
  },
});

function playerView({ player, phase, question, answer, points, streak }: Progress, showsFeedback: boolean) {
  const scored = phase === "reveal" && answer !== null ? storedAnswer(answer, question) : null;
  const outcome = outcomeOf(scored);
  return {
    name: player.name,
    team: null,
    timeFactor: player.time_percent / 100,
    points,
    streak,
    answer: scored?.response ?? null,
    outcome: outcome && { ...outcome, feedback: showsFeedback ? outcome.feedback : "" },
  };
}

async function rankPlayers(db: Kysely<GamesTables>, game: GamesTable) {
  const totals = await loadTotals(db, game.id);
  const players = await db
    .selectFrom("game_players")
    .select(["id", "name"])
    .where("game_id", "=", game.id)
    .orderBy("id")
    .execute();
  return rank(players.map((player) => ({ ...player, points: totals.get(player.id) ?? 0 })));
}
