/**
 * Finds the items of many pools together. A quiz can have 200 draws, and a query for each would read a bank of 20,000
 * items 200 times. Here, no row is read twice.
 */

import type { ItemUse } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import type { ItemPool, ListedItem } from "../schema.ts";
import { byItemId, itemsInPool, poolQuery, type VersionRef } from "./look-ups.ts";
import { joinNames, splitNames, tidyTags } from "./rows.ts";

/** The items of a pool. Not an array, because 200 overlapping pools can have millions of entries together. */
export type PoolItems = Pick<readonly VersionRef[], "length" | "at" | "slice">;

/** What each pool can draw from, oldest first, without the items in `except`. Equal pools share their list. */
export async function itemsInPools(
  database: Database,
  courseId: string,
  pools: readonly ItemPool[],
  except: ReadonlySet<string> = new Set(),
): Promise<PoolItems[]> {
  const distinct = [...new Map(pools.map((pool) => [JSON.stringify(pool), pool])).values()];
  const paths = new Set(distinct.map(({ category }) => joinNames(category)));
  // Pools below the same outermost category are read together. Different groups have no item in common.
  const groups = Map.groupBy(distinct, ({ category }) => pathsTo(category).find((path) => paths.has(path)));
  const found = new Map<string, PoolItems>();
  for (const [path = "", group] of groups) {
    const [first] = group;
    const lists =
      first !== undefined && group.length === 1
        ? [(await itemsInPool(database, courseId, first)).filter(({ itemId }) => !except.has(itemId))]
        : await filterInMemory(database, courseId, { category: splitNames(path), group, except });
    for (const [at, pool] of group.entries()) found.set(JSON.stringify(pool), lists[at] ?? []);
  }
  return pools.map((pool) => found.get(JSON.stringify(pool)) ?? []);
}

/** Whether a pool can draw any of these items. For a few items, this is cheaper than reading the pool. */
export function poolHasAny(pool: ItemUse["pools"][number], items: readonly ListedItem[]): boolean {
  const tags = tidyTags(pool.tags);
  return items.some(
    (item) =>
      !item.isArchived &&
      (pool.type ?? item.type) === item.type &&
      (pool.difficulty ?? item.difficulty) === item.difficulty &&
      pool.category.every((name, depth) => item.category[depth] === name) &&
      tags.every((tag) => item.tags.includes(tag)),
  );
}

/** Reads a category once, and builds a bitmap index over the conditions that the pools have. */
async function filterInMemory(
  database: Database,
  courseId: string,
  {
    category,
    group,
    except,
  }: { category: string[]; group: readonly ItemPool[]; except: ReadonlySet<string> },
): Promise<PoolItems[]> {
  const type = group.every((pool) => pool.type === group[0]?.type) ? group[0]?.type : undefined;
  const all = await poolQuery(database, courseId, { category, tags: [], type })
    .select(["id as itemId", "version", "category", "tags", "difficulty", "type"])
    .execute();
  const rows = all.filter(({ itemId }) => !except.has(itemId)).sort(byItemId);
  const bitmaps = (conditions: readonly (string | undefined)[]) =>
    new Map(conditions.map((condition) => [condition, new Uint32Array(Math.ceil(rows.length / 32))]));
  const byPath = bitmaps(group.map((pool) => joinNames(pool.category)));
  const byTag = bitmaps(group.flatMap((pool) => tidyTags(pool.tags)));
  const byDifficulty = bitmaps(group.map((pool) => pool.difficulty));
  const byType = bitmaps(group.map((pool) => pool.type));
  const depthMax = Math.max(...group.map((pool) => pool.category.length));
  for (const [at, row] of rows.entries()) {
    for (const path of pathsTo(splitNames(row.category).slice(0, depthMax))) setBit(byPath.get(path), at);
    for (const tag of splitNames(row.tags)) setBit(byTag.get(tag), at);
    for (const difficulty of [row.difficulty, undefined]) setBit(byDifficulty.get(difficulty), at);
    for (const type of [row.type, undefined]) setBit(byType.get(type), at);
  }
  return group.map((pool) => {
    const tags = tidyTags(pool.tags).map((tag) => byTag.get(tag));
    const others = [byDifficulty.get(pool.difficulty), byType.get(pool.type), ...tags];
    const matches = byPath
      .get(joinNames(pool.category))
      ?.map((word, at) => others.reduce((bits, bitmap) => bits & (bitmap?.[at] ?? 0), word));
    const positions = new Uint32Array(rows.length);
    let length = 0;
    for (let at = 0; at < rows.length; at++)
      if (((matches?.[at >> 5] ?? 0) >>> (at & 31)) & 1) positions[length++] = at;
    const found = positions.subarray(0, length);
    return {
      length,
      at: (index) => rows[found[index] ?? -1],
      slice: (start, end) => [...found.subarray(start, end)].map((at) => rows[at] as VersionRef),
    };
  });
}

function setBit(bitmap: Uint32Array | undefined, at: number): void {
  if (bitmap !== undefined) bitmap[at >> 5] = (bitmap[at >> 5] ?? 0) | (1 << (at & 31));
}

/** The paths from the top of the bank down to this category. */
function pathsTo(category: readonly string[]): string[] {
  return Array.from({ length: category.length + 1 }, (_, depth) => joinNames(category.slice(0, depth)));
}
