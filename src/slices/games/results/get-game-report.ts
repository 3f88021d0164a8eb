import { z } from "zod";
import { isAmong, visibleStudents } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { staffKeys } from "#slices/question-bank/api.ts";
import { hostsGame } from "../policy.ts";
import { distributionOf } from "../rules/distribution.ts";
import { loadQuestions, revealKey } from "../rules/questions.ts";
import { rank, rankTeams } from "../rules/standings.ts";
import { GameQuestion, GameReveal, TeamStanding } from "../rules/views.ts";
import { gameIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { loadMissed } from "./missed.ts";

const ReportedQuestion = z
  .object({
    number: z.int(),
    question: GameQuestion,
    reveal: GameReveal,
    meanMs: z
      .int()
      .nullable()
      .meta({ description: "How long an answer took on average. Null without answers." }),
    isMissed: z
      .boolean()
      .meta({ description: "Whether at least half of the answers weren't fully correct." }),
  })
  .meta({ id: "GameReportQuestion" });

const ReportedPlayer = z
  .object({
    playerId: z.string(),
    place: z.int(),
    name: z.string().meta({ description: "In the game." }),
    kind: z.enum(["member", "guest", "simulated"]),
    accountName: z.string().nullable().meta({ description: "Null for guests and simulated players." }),
    team: z.int().nullable(),
    points: z.int(),
    correct: z.number().meta({ description: "With partial credit." }),
    outcomes: z
      .array(z.enum(["correct", "partial", "wrong", "voted", "unanswered"]))
      .meta({ description: "For each question, in order." }),
  })
  .meta({ id: "GameReportPlayer" });

/** Everything is counted from the stored answers. Players whom the host has removed are left out. */
export const getGameReport = operation({
  name: "games.getGameReport",
  summary: "Shows how each question of a game was answered, and how each player did.",
  kind: "read",
  cost: "heavy",
  input: z.strictObject({ gameId: gameIdField }),
  output: z.object({
    questions: z.array(ReportedQuestion),
    players: z.array(ReportedPlayer).meta({ description: "Best first." }),
    teams: z.array(TeamStanding),
  }),
  policy: hostsGame,
  async handle({ found: { row, ...inCourse }, db }) {
    const questions = await loadQuestions(
      db,
      row.questions.slice(0, row.question_count),
      staffKeys(inCourse),
    );
    const among = await visibleStudents(db, inCourse);
    const rows = await db
      .selectFrom("game_players")
      .selectAll()
      .where("game_id", "=", row.id)
      .where("removed", "=", false)
      .where(isAmong("person_id", among))
      .orderBy("id")
      .execute();
    const all = await db.selectFrom("game_answers").selectAll().where("game_id", "=", row.id).execute();
    const byPlayer = Map.groupBy(all, (answer) => answer.player_id);
    const byNumber = Map.groupBy(
      rows.flatMap(({ id }) => byPlayer.get(id) ?? []),
      (answer) => answer.number,
    );
    const missed = await loadMissed(db, row.id, among);
    const nameOf = await namesOf(
      db,
      rows.flatMap(({ person_id }) => person_id ?? []),
    );
    const players = rows.map(({ id, name, team, person_id, simulated }) => {
      const answers = byPlayer.get(id) ?? [];
      const fractions = new Map(answers.map(({ number, fraction }) => [number, fraction]));
      return {
        playerId: id,
        name,
        kind: simulated
          ? ("simulated" as const)
          : person_id === null
            ? ("guest" as const)
            : ("member" as const),
        accountName: person_id === null ? null : nameOf(person_id),
        team,
        points: sum(answers.map(({ points }) => points)),
        correct: Math.round(100 * sum(answers.map(({ fraction }) => fraction ?? 0))) / 100,
        outcomes: questions.map((_, at) => outcomeOf(fractions.get(at + 1))),
      };
    });
    return {
      questions: questions.map((question, at) => {
        const answers = byNumber.get(at + 1) ?? [];
        const given = answers.map((answer) => ({ response: answer.response, fraction: answer.fraction }));
        const totalMs = sum(answers.map(({ elapsed_ms }) => elapsed_ms));
        return {
          number: at + 1,
          question: question.shown,
          reveal: { ...revealKey(question), distribution: distributionOf(question, given) },
          meanMs: answers.length === 0 ? null : Math.round(totalMs / answers.length),
          isMissed: missed.includes(at + 1),
        };
      }),
      players: rank(players).map(({ entry, place }) => ({ ...entry, place })),
      teams: rankTeams(players),
    };
  },
});

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

function outcomeOf(fraction: number | null | undefined): z.output<typeof ReportedPlayer>["outcomes"][number] {
  if (fraction === undefined) return "unanswered";
  if (fraction === null) return "voted";
  if (fraction === 1) return "correct";
  return fraction > 0 ? "partial" : "wrong";
}
