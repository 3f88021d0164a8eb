/** The keys that were saved by Lyceum 0.4, and are now read differently. Saving a question takes it off the list. */
import { hash } from "node:crypto";
import { sql } from "kysely";
import { LRUCache } from "lru-cache";
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { createThreadPool } from "#engines/thread-pool.ts";
import { type Contributors, contributionPoint, gather } from "#kernel/contributions/point.ts";
import { currentItems } from "../bank/look-ups.ts";
import type { ItemContent } from "../item/content.ts";
import { hasMath } from "../item/math-pool.ts";
import type { QuestionBankTables } from "../tables.ts";
import type { RereadingFunctions } from "./rereading-worker.ts";

const reading = z.string().meta({ description: "TeX. Empty if it can't be read." });

/** One accepted answer of a question, with its old and new reading. */
export const ChangedKey = z
  .object({
    path: z.string().meta({ description: "Where it can be edited." }),
    title: z.string(),
    key: z.string(),
    before: reading,
    after: reading,
  })
  .meta({ id: "ChangedKey" });

/** One-line keys outside the bank that Lyceum 0.4 saved, such as those of problems in Study. */
export const earlierKeys =
  contributionPoint<
    (database: Database, courseId: string) => Promise<Record<"path" | "title" | "key", string>[]>
  >();

const inPool = createThreadPool<RereadingFunctions>(new URL("./rereading-worker.ts", import.meta.url), {
  runMsMax: 5_000,
});
/** By a hash of the item's content, or of the key. */
const known = new LRUCache<string, ReturnType<RereadingFunctions["compareReadings"]>>({ max: 10_000 });
const itemsPerRead = 50;

const itemsOf = (database: Database, courseId: string) =>
  tablesOf<QuestionBankTables>(database)
    .selectFrom("items")
    .select("items.id")
    .where("items.course_id", "=", courseId);

/** The ids of a course's items that can take a number or mathematics. */
export async function typedItemIds(database: Database, courseId: string): Promise<string[]> {
  const rows = await itemsOf(database, courseId)
    .where("type", "in", ["math", "steps", "numeric", "gap_text"])
    .execute();
  return rows.map(({ id }) => id);
}

/** Waits for a worker thread, so call it in `prepare`. */
export async function changedKeysIn(
  read: <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>,
  slices: Contributors,
  courseId: string,
) {
  const rows = await read((database) =>
    itemsOf(database, courseId)
      .innerJoin("item_versions", "item_versions.item_id", "items.id")
      .whereRef("item_versions.version", "=", "items.version")
      .where("items.type", "in", ["math", "steps"])
      .where(sql<string>`"content"`, "not like", '%"variables":%')
      .orderBy("items.id")
      .execute(),
  );
  const changed: z.output<typeof ChangedKey>[] = [];
  async function add(source: ItemContent | string, place: Record<"path" | "title", string>) {
    const name = hash("sha1", JSON.stringify(source));
    // If it takes too long, the instructor should look at it too.
    const keys = known.get(name) ??
      (await inPool("compareReadings", source)) ?? [{ key: "", before: "", after: "" }];
    known.set(name, keys);
    changed.push(...keys.map((key) => ({ ...place, ...key })));
  }
  for (const ids of batchesOf(
    rows.map(({ id }) => id),
    itemsPerRead,
  )) {
    const items = await read((database) => currentItems(database, courseId, ids));
    for (const { itemId, title, content } of ids.flatMap((id) => items.get(id) ?? []))
      if (hasMath(content))
        await add(content, { title, path: `/courses/${courseId}/question-bank/${itemId}` });
  }
  const others = await read((database) => gather(earlierKeys.of(slices), (list) => list(database, courseId)));
  for (const { key, ...place } of others) await add(key, place);
  return changed;
}
