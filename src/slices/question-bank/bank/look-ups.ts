/** Finds items, with their keys. Callers decide who may see what. */
import { type Kysely, sql } from "kysely";
import { present } from "#base/assert.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ItemContent } from "../item/content.ts";
import type { ItemPool, ListedItem, StoredItem } from "../schema.ts";
import type { ItemsTable, QuestionBankTables } from "../tables.ts";
import { joinNames, listedItemOf, tidyTags, versionIdOf } from "./rows.ts";

export interface VersionRef {
  readonly itemId: string;
  readonly version: number;
}

const withContent = (database: Database) =>
  tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .innerJoin("item_versions", "item_versions.item_id", "items.id")
    .selectAll("items")
    .select(["content", "item_versions.version as shown"]);

function storedItemOf(row: ItemsTable & { content: ItemContent; shown: number }): StoredItem {
  const { content } = row;
  return {
    ...listedItemOf(row),
    version: row.shown,
    type: content.type,
    content,
  };
}

/** The newest versions, by id, also of archived items. Ids from other courses are left out. */
export async function currentItems(
  database: Database,
  courseId: string,
  itemIds: readonly string[],
): Promise<Map<string, StoredItem>> {
  if (itemIds.length === 0) return new Map();
  const rows = await withContent(database)
    .where("items.course_id", "=", courseId)
    .where("items.id", "in", itemIds)
    .whereRef("item_versions.version", "=", "items.version")
    .execute();
  return new Map(rows.map((row) => [row.id, storedItemOf(row)]));
}

/** The same without their content, which can be large. */
export async function listedItems(
  database: Database,
  courseId: string,
  itemIds: readonly string[],
): Promise<Map<string, ListedItem>> {
  if (itemIds.length === 0) return new Map();
  const rows = await tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("id", "in", itemIds)
    .execute();
  return new Map(rows.map((row) => [row.id, listedItemOf(row)]));
}

/** Those of these excerpts that a question of the course has. See `excerptOf`. */
export async function excerptsInBank(
  database: Database,
  courseId: string,
  excerpts: readonly string[],
): Promise<Set<string>> {
  if (excerpts.length === 0) return new Set();
  const rows = await tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .select("excerpt")
    .distinct()
    .where("course_id", "=", courseId)
    .where("excerpt", "in", excerpts)
    .execute();
  return new Set(rows.map(({ excerpt }) => excerpt));
}

/** Versions that are known to exist, in the order asked. */
export async function itemVersions(database: Database, refs: readonly VersionRef[]): Promise<StoredItem[]> {
  if (refs.length === 0) return [];
  const ids = refs.map(({ itemId, version }) => versionIdOf(itemId, version));
  const rows = await withContent(database)
    .where("item_versions.id", "in", [...new Set(ids)])
    .execute();
  const found = new Map(rows.map((row) => [versionIdOf(row.id, row.shown), storedItemOf(row)]));
  return ids.map((id) => present(found.get(id), "versions are never deleted"));
}

/** One version of an item, by default the newest. */
export async function itemAt(
  database: Database,
  row: ItemsTable,
  version = row.version,
): Promise<StoredItem> {
  if (version > row.version) throw new Refusal("not_found", `This question has no version ${version}.`);
  const [item] = await itemVersions(database, [{ itemId: row.id, version }]);
  return present(item, "one was asked for");
}

/** The rows of these items, oldest first. Refuses if one isn't in the course. */
export async function requireItems(
  db: Kysely<QuestionBankTables>,
  courseId: string,
  itemIds: readonly string[],
) {
  const rows = await db
    .selectFrom("items")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("id", "in", itemIds)
    .orderBy("id")
    .execute();
  if (rows.length < new Set(itemIds).size)
    throw new Refusal("not_found", "One of these questions isn't in the course.");
  return rows;
}

/** The condition that a column in lower case has this text. */
export const has = (column: "tags" | "search_key", text: string) =>
  sql<boolean>`${sql.ref(column)} like ${`%${text.replaceAll(/[\\%_]/g, "\\$&")}%`} escape '\\'`;

/** The items of a pool, as a query. */
export function poolQuery(database: Database, courseId: string, pool: ItemPool, isArchived = false) {
  const path = joinNames(pool.category);
  let select = tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .where("course_id", "=", courseId)
    .where("archived_at", isArchived ? "is not" : "is", null)
    // Not LIKE, which ignores case in SQLite but not in PostgreSQL.
    .where(sql<boolean>`substr(category, 1, length(${path})) = ${path}`);
  // The same as a range of `items_by_category`. A path ends with "\n", and "\v" is the next character.
  if (pool.category.length > 0)
    select = select.where(
      sql<boolean>`substr(category, 1, 200) between substr(${path}, 1, 200) and substr(${`${path.slice(0, -1)}\v`}, 1, 200)`,
    );
  for (const tag of tidyTags(pool.tags)) select = select.where(has("tags", joinNames([tag])));
  if (pool.difficulty !== undefined) select = select.where("difficulty", "=", pool.difficulty);
  return pool.type === undefined ? select : select.where("type", "=", pool.type);
}

/** What a quiz can draw from, oldest first. Archived items are left out. */
export async function itemsInPool(
  database: Database,
  courseId: string,
  pool: ItemPool,
): Promise<VersionRef[]> {
  const items = await poolQuery(database, courseId, pool).select(["id as itemId", "version"]).execute();
  // With ORDER BY, the database would rather read the whole bank in order than use the category's index.
  return items.sort(byItemId);
}

/** Sorts items by age, because their ids begin with the time. */
export const byItemId = (one: VersionRef, other: VersionRef): number => (one.itemId < other.itemId ? -1 : 1);
