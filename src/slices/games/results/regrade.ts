/** A question's corrected key changes which answers count as right. The points for speed and streaks stay as they were played. */
import type { Kysely } from "kysely";
import { z } from "zod";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { watchGradesInStep } from "#kernel/contributions/grade-changes.ts";
import { gather } from "#kernel/contributions/point.ts";
import { lanes } from "#kernel/declare/job.ts";
import { gradesIn, recordFacts, withActivities } from "#slices/activities/api.ts";
import {
  fitsCorrectedKey,
  isReworded,
  itemVersions,
  keyUsers,
  type NewVersion,
  withCorrectedKey,
} from "#slices/question-bank/api.ts";
import { gameUpdated } from "../events.ts";
import { itemIdsIn } from "../game/games.ts";
import { gameRoom } from "../live/room.ts";
import { asResponse, checkAnswer, isItem, itemQuestion, withoutSingleGap } from "../rules/questions.ts";
import { type GamesTables, job } from "../tables.ts";
import { gameFacts, loadResults } from "./results.ts";

type Read = <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;
type Game = GamesTables["games"];

const answersAtOnce = 100;

async function askingGames(database: Database, { courseId, itemId }: NewVersion) {
  const db = tablesOf<GamesTables>(database);
  const rows = await db.selectFrom("games").selectAll().where("course_id", "=", courseId).execute();
  return rows.filter(({ questions }) => itemIdsIn(questions).includes(itemId));
}

/** The game's question with the item's key. Null if it has a newer one, or asks something else. */
async function correctionOf(database: Database, { questions }: Game, item: NewVersion) {
  const at = questions.findIndex((each) => isItem(each) && each.itemId === item.itemId);
  const frozen = questions[at];
  if (frozen === undefined || !isItem(frozen) || (frozen.keyVersion ?? frozen.version) > item.version)
    return null;
  const seen = present((await itemVersions(database, [frozen]))[0], "versions are kept").content;
  const versions = { seen: withoutSingleGap(seen), newer: withoutSingleGap(item.content), seed: frozen.seed };
  const content = isReworded(versions) ? null : withCorrectedKey(versions);
  const variant = content && itemQuestion(content, frozen.seed).variant;
  return variant && { number: at + 1, frozen, versions, variant };
}

/** The answers whose credit changes, in batches, so that other calls get a turn. */
async function* changedAnswers(read: Read, game: Game, item: NewVersion) {
  const correction = await read((database) => correctionOf(database, game, item));
  if (correction === null) return;
  const { number, versions, variant } = correction;
  const answers = (database: Database) =>
    tablesOf<GamesTables>(database)
      .selectFrom("game_answers")
      .where("game_id", "=", game.id)
      .where("number", "=", number);
  const players = await read((database) => answers(database).select("player_id").execute());
  for (const batch of batchesOf(players, answersAtOnce)) {
    const ids = batch.map((row) => row.player_id);
    const rows = await read((database) =>
      answers(database).selectAll().where("player_id", "in", ids).execute(),
    );
    yield rows.flatMap((row) => {
      const fits = fitsCorrectedKey(versions, [asResponse(row.response)]);
      const fraction = fits ? checkAnswer(variant, row.response).fraction : null;
      return fraction === null || fraction === row.fraction ? [] : { row, fraction };
    });
  }
}

export const correctedKeys = keyUsers({
  async forecast(read, item) {
    const games = await read(async (database) => withActivities(database, await askingGames(database, item)));
    return gather(
      games.filter(({ graded }) => graded),
      async (game) => {
        const points = new Map<string, { hundredths: number }>();
        for await (const changes of changedAnswers(read, game, item)) {
          const personIds = changes.flatMap(({ row }) => row.person_id ?? []);
          const resultOf = await read((database) => loadResults(database, [game], personIds));
          for (const { row, fraction } of changes) {
            const before = row.person_id === null ? undefined : resultOf(game, row.person_id);
            const gain = 100 * (fraction - (row.fraction ?? 0));
            if (row.person_id !== null && before !== undefined)
              points.set(row.person_id, { hundredths: Math.round(before.hundredths + gain) });
          }
        }
        return [{ activityId: game.id, points }];
      },
    );
  },
  async regrade({ tx, enqueue }, item) {
    const { courseId, itemId, version } = item;
    for (const { id: gameId } of await askingGames(tx, item))
      await enqueue(regradeJob, { gameId, itemId, version }, { courseId });
  },
});

/** It first gives the game the new key, so that no answer arrives with the old one afterward. */
export const regradeJob = job({
  name: "games.regradeItem",
  title: "Regrade a game's question",
  lane: lanes.bulk,
  inputSchema: z.object({ gameId: z.string(), itemId: z.string(), version: z.int() }),
  async run({ input: { gameId, ...named }, read, write, services }) {
    const load = (db: Kysely<GamesTables>) =>
      db.selectFrom("games").selectAll().where("id", "=", gameId).executeTakeFirst();
    const started = await write(async ({ tx }) => {
      const game = await load(tx);
      const [item] = game === undefined ? [] : await itemVersions(tx, [named]);
      const correction = game && item && (await correctionOf(tx, game, item));
      if (!correction) return null;
      const { number, frozen } = correction;
      const questions = game.questions.with(number - 1, { ...frozen, keyVersion: item.version });
      await tx.updateTable("games").set({ questions }).where("id", "=", gameId).execute();
      await gameRoom.reload(tx, gameId);
      return { game, item, number };
    });
    if (started === null) return {};
    const { game, item, number } = started;
    for await (const changes of changedAnswers(read, game, item))
      await write(async (step) => {
        const { tx } = step;
        // A later correction has its own job.
        const current = (await load(tx))?.questions[number - 1];
        if (current === undefined || !isItem(current) || current.keyVersion !== item.version) return;
        const studentIds = changes.flatMap(({ row }) => row.person_id ?? []);
        const announce = await watchGradesInStep(step, services.slices, { ...gradesIn(game), studentIds });
        for (const { row, fraction } of changes)
          await tx
            .updateTable("game_answers")
            .set({ fraction })
            .where("game_id", "=", gameId)
            .where("player_id", "=", row.player_id)
            .where("number", "=", number)
            .execute();
        await recordFacts(tx, gameFacts, gameId, studentIds);
        await announce();
      });
    await write(async ({ emit }) => emit(gameUpdated, { gameId, courseId: game.course_id }));
    return {};
  },
});
