/** Stores and reads what students use together. */
import type { Kysely } from "kysely";
import { batchesOf } from "#base/batches.ts";
import { isSameJson } from "#base/json.ts";
import type { Steps } from "#kernel/declare/step.ts";
import type { ItemUse } from "./ranking/co-use.ts";
import { behaviorSignals, popularSignal, type Seed, type Signal, seedsMax } from "./ranking/signals.ts";
import type { RecommendationsTables } from "./tables.ts";

type Db = Kysely<RecommendationsTables>;

/** The `course_id` of the catalog's rows. */
export const ofCatalog = "";
export const rowsAtOnce = 200;

/** The signals that come from other students. `recent` starts with the latest. */
export async function signalsOfOthers(db: Db, courseId: string, recent: readonly Seed[]): Promise<Signal[]> {
  const inCourse = db.selectFrom("item_use").where("course_id", "=", courseId);
  const counts = await inCourse.select(["item_id", "people"]).execute();
  const seedIds = recent.slice(0, seedsMax.behavior).map(({ id }) => id);
  const rows =
    seedIds.length === 0 ? [] : await inCourse.selectAll().where("item_id", "in", seedIds).execute();
  const use = new Map(
    rows.map(({ item_id, people, neighbors }): [string, ItemUse] => [item_id, { people, neighbors }]),
  );
  return [...behaviorSignals(recent, use), popularSignal(new Map(counts.map((row) => [row.item_id, row])))];
}

/** Replaces the rows of a course or the catalog. Only those that differ are written. */
export async function storeItemUse(
  { read, write }: Steps<RecommendationsTables>,
  courseId: string,
  use: ReadonlyMap<string, ItemUse>,
): Promise<void> {
  const stored = await read((db) =>
    db.selectFrom("item_use").selectAll().where("course_id", "=", courseId).execute(),
  );
  const before = new Map(stored.map((row) => [row.item_id, row]));
  const wanted = new Map(
    [...use].map(([item_id, { people, neighbors }]) => [
      item_id,
      { course_id: courseId, item_id, people, neighbors },
    ]),
  );
  const changed = [...new Set([...before.keys(), ...wanted.keys()])].filter(
    (id) => !isSameJson(before.get(id), wanted.get(id)),
  );
  for (const ids of batchesOf(changed, rowsAtOnce)) {
    const rows = ids.flatMap((id) => wanted.get(id) ?? []);
    await write(async ({ tx }) => {
      await tx.deleteFrom("item_use").where("course_id", "=", courseId).where("item_id", "in", ids).execute();
      if (rows.length > 0) await tx.insertInto("item_use").values(rows).execute();
    });
  }
}
