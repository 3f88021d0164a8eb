/** Loads and stores the rows of games. */

import { hasCome, type Time } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Timing } from "#slices/activities/api.ts";
import {
  activitiesIn,
  datesOfAll,
  extensionsIn,
  loadDates,
  newActivity,
  overAt,
  recordAllFacts,
  setActivity,
  setMaximum,
  withActivities,
} from "#slices/activities/api.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import type { Confirmation } from "#slices/question-bank/api.ts";
import { gameCreated } from "../events.ts";
import { gameRows } from "../policy.ts";
import { isItem } from "../rules/questions.ts";
import { codeDigits, type GameSettings, gamesMax } from "../schema.ts";
import type { FrozenQuestion } from "../stored-values.ts";
import { gameSubject } from "../subjects.ts";
import type { GamesTable, GamesTables } from "../tables.ts";

/** A game without its questions, which lists don't need. */
export type GameHead = Omit<GamesTable, "questions" | "confirmed_work">;

/** By creating a game, its host agreed to reveal the questions of the graded work that was known at that time. */
export const confirmationOf = ({ created_at, confirmed_work }: GamesTable): Confirmation => ({
  at: created_at,
  ids: confirmed_work ?? undefined,
});

/** The ids of the bank's items among these questions. */
export const itemIdsIn = (questions: readonly FrozenQuestion[]): string[] =>
  questions.filter(isItem).map(({ itemId }) => itemId);

/** Whether no one can play it anymore. */
export function isOver({ phase, closes_at }: GameHead, now: Time): boolean {
  return phase === "podium" || (closes_at !== null && hasCome(closes_at, now));
}

/** Only homework has a date. Nothing is accepted late. */
export const gameTiming: Timing = { dates: ["closesAt"] };

/** The games' own columns without their questions, newest first. */
export function selectGames(database: Database) {
  return tablesOf<GamesTables>(database)
    .selectFrom("games")
    .select(["id", "course_id", "pace", "settings", "question_count", "scored_count", "code", "practice_of"])
    .select(["phase", "number", "phase_started_at", "locked", "created_at"])
    .orderBy("id", "desc");
}

/** The games of such a query, without those in the trash. */
export async function gamesOf(
  database: Database,
  query: ReturnType<typeof selectGames>,
): Promise<GameHead[]> {
  return withActivities(database, await query.execute());
}

/** Homework with the date on which it closes for this student. */
export async function withOwnDate<Game extends GameHead>(
  database: Database,
  game: Game,
  personId: string,
): Promise<Game> {
  if (game.pace !== "homework") return game;
  return { ...game, closes_at: (await loadDates(database, gameTiming, game, personId)).closesAt };
}

/** Games of one course with the date on which they close for the last student. Until then, their keys are secret. */
export async function withLastDates<Game extends GameHead>(
  database: Database,
  games: readonly Game[],
): Promise<Game[]> {
  const courseIds = [...new Set(games.flatMap((game) => (game.closes_at === null ? [] : game.course_id)))];
  const assigned = await loadAssigned(database, courseIds);
  const extensions = Map.groupBy(await extensionsIn(database, courseIds), (row) => row.owner_id);
  return games.map((game) => {
    const last = overAt(game, datesOfAll(gameTiming, game, assigned, extensions), (closesAt) => closesAt);
    return { ...game, closes_at: last === Infinity ? null : last };
  });
}

/** The whole row of a game, if it exists. */
export async function gameById(database: Database, id: string): Promise<GamesTable | undefined> {
  return (await gameRows.byIds(database, [id]))[0];
}

export const insertRefusals = { course_games_full: "failed_precondition" } as const;

interface NewGame extends Pick<GamesTable, "course_id" | "title" | "graded" | "closes_at" | "practice_of"> {
  readonly settings: GameSettings;
  readonly questions: readonly FrozenQuestion[];
  readonly confirmedIds: readonly string[];
}

/** Stores a new game. A live one gets a code. */
export async function insertGame(
  step: Step<GamesTables> & { readonly actor: Actor },
  { confirmedIds, ...game }: NewGame,
): Promise<GamesTable> {
  const { tx, newId, emit } = step;
  if ((await activitiesIn(tx, [game.course_id], gameSubject.kind)).length >= gamesMax)
    throw new Refusal(
      "course_games_full",
      `A course can have at most ${gamesMax} games. Delete some old ones.`,
    );
  const { settings, questions } = game;
  const scored_count = questions.filter(isItem).length;
  const row: GamesTable = newActivity(step, {
    ...game,
    kind: gameSubject.kind,
    published: true,
    points_max_hundredths: 100 * scored_count,
    confirmed_work: [...confirmedIds],
    id: newId(),
    pace: settings.pace,
    settings,
    questions,
    question_count: questions.length,
    scored_count,
    ...(await notPlayed(step, settings)),
  });
  await gameRows.insert(tx, row);
  emit(gameCreated, { gameId: row.id, courseId: row.course_id });
  return row;
}

/** The columns of a game that no one has joined yet. */
export async function notPlayed(step: Step<GamesTables>, { pace }: GameSettings) {
  const code = pace === "homework" ? null : await unusedCode(step);
  return {
    code,
    phase: "lobby",
    number: 0,
    phase_started_at: step.now,
    locked: false,
    created_at: step.now,
  } as const;
}

/** Saves where a live game stands. Its results count once it's over, for the questions that were asked. */
export async function saveStage(
  { tx, emit }: Pick<Step<GamesTables>, "tx" | "emit">,
  id: string,
  columns: Partial<GamesTables["games"]>,
): Promise<void> {
  const saved = await tx
    .updateTable("games")
    .set(columns)
    .where("id", "=", id)
    .returning(["phase", "phase_started_at", "scored_count"])
    .executeTakeFirst();
  if (saved?.phase === "podium") {
    await setActivity(tx, id, { ended_at: saved.phase_started_at });
    await setMaximum({ tx, emit }, id, 100 * saved.scored_count);
  }
  // Facts are also recorded once when the game starts, so that an assistant can no longer change what the game is worth.
  if (saved?.phase === "podium" || (saved?.phase === "countdown" && columns.number === 1))
    await recordAllFacts(tx, id);
}

async function unusedCode({ tx, random }: Step<GamesTables>): Promise<string> {
  const lowest = 10 ** (codeDigits - 1);
  for (;;) {
    const code = String(lowest + (Buffer.from(random(6)).readUIntBE(0, 6) % (9 * lowest)));
    const taken = await tx.selectFrom("games").select("id").where("code", "=", code).executeTakeFirst();
    if (taken === undefined) return code;
  }
}
