/** Mathematical keys whose author hasn't seen how they are read, from the bank and from other slices. */
import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import type { Database } from "#engines/store/port.ts";
import { contributionPoint, gather } from "#kernel/contributions/point.ts";
import { offsetOf, pageFields, pageLimitMax, pageOf, pageOfList } from "#kernel/declare/paging.ts";
import { asTex } from "#shared/math/as-tex.ts";
import { readResultKey } from "#shared/quantities/result-key.ts";
import { courseIdField, idField, managesCourse } from "#slices/courses/api.ts";
import type { ItemContent } from "../item/content.ts";
import { isPlainKey } from "../item/math/plain-key.ts";
import { keyReadingsInPool } from "../item/math-pool.ts";
import { operation } from "../tables.ts";
import { currentItems } from "./look-ups.ts";

const KeysToReview = z
  .object({
    id: z.string().meta({ description: "Of a question, or of a problem in Study." }),
    path: z.string().meta({ description: "Where it can be edited." }),
    title: z.string(),
    keys: z.array(
      z.object({
        key: z.string(),
        reading: z.string().meta({ description: "In TeX. Empty if it can't be read." }),
      }),
    ),
  })
  .meta({ id: "KeysToReview" });
type KeysToReview = z.output<typeof KeysToReview>;

/** Something with keys to review, and the keys as they were typed. */
type Marked = Omit<KeysToReview, "keys"> & { readonly keys: readonly string[] };

/** The one-line keys to review that another slice has, such as the final answers of problems in Study. */
export const keysOutsideBank = contributionPoint<{
  list(database: Database, courseId: string): Promise<Marked[]>;
  /** Ignores ids that aren't its own. */
  confirm(database: Database, courseId: string, ids: readonly string[]): Promise<void>;
}>();

/** Contents can be large. */
const itemsPerRead = 50;

/** In the order of `keyReadingsOf`. */
const mathKeysOf = ({ type, answers, gaps }: ItemContent): string[] =>
  (type === "math" ? answers : gaps.flatMap((gap) => (gap.kind === "math" ? gap.answers : []))).map(
    ({ text }) => text,
  );

/** Words and quantities aren't read as mathematics. */
function oneLineReadings(keys: readonly string[]): KeysToReview["keys"] {
  return keys.flatMap((key) => {
    const read = readResultKey(key);
    if (isPlainKey(key) || read.kind === "words" || read.kind === "quantity") return [];
    return { key, reading: read.kind === "math" ? asTex(read.tree) : "" };
  });
}

/** Questions come before problems. Those with only plain keys are left out. */
export const listKeysToReview = operation({
  name: "question-bank.listKeysToReview",
  summary: "Lists the mathematical answer keys that an instructor should check, with how they are read.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ courseId: courseIdField, ...pageFields }),
  output: pageOf(KeysToReview),
  policy: managesCourse,
  async prepare({ input, read, slices }) {
    const { courseId } = input;
    const rows = await read((db) =>
      db
        .selectFrom("items")
        .select("id")
        .where("course_id", "=", courseId)
        .where("needs_key_review", "=", true)
        .orderBy("id")
        .execute(),
    );
    const found: (() => Promise<KeysToReview>)[] = [];
    for (const batch of batchesOf(rows, itemsPerRead)) {
      if (found.length > offsetOf(input) + input.limit) break;
      const ids = batch.map(({ id }) => id);
      const items = await read((db) => currentItems(db, courseId, ids));
      for (const { itemId: id, title, content } of ids.flatMap((each) => items.get(each) ?? [])) {
        const keys = mathKeysOf(content);
        if (keys.every(isPlainKey)) continue;
        found.push(async () => {
          const readings = await keyReadingsInPool(content);
          const path = `/courses/${courseId}/question-bank/${id}`;
          return { id, path, title, keys: keys.map((key, at) => ({ key, reading: readings[at] ?? "" })) };
        });
      }
    }
    const others = await read((db) => gather(keysOutsideBank.of(slices), ({ list }) => list(db, courseId)));
    for (const other of others) {
      const keys = oneLineReadings(other.keys);
      if (keys.length > 0) found.push(async () => ({ ...other, keys }));
    }
    // Only the questions of this page wait for the pool.
    const page = pageOfList(found, input);
    const items: KeysToReview[] = [];
    for (const withReadings of page.items) items.push(await withReadings());
    return { ...page, items };
  },
  handle: async ({ facts }) => facts,
});

/** Changes no key and no score. */
export const confirmKeys = operation({
  name: "question-bank.confirmKeys",
  summary: "Takes answer keys off the list of those to review.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    ids: z.array(idField("a question or problem on the list")).min(1).max(pageLimitMax),
  }),
  output: z.object({}),
  policy: managesCourse,
  async handle({ input: { courseId, ids }, tx, slices }) {
    await tx
      .updateTable("items")
      .set({ needs_key_review: false })
      .where("course_id", "=", courseId)
      .where("id", "in", ids)
      .execute();
    for (const { confirm } of keysOutsideBank.of(slices)) await confirm(tx, courseId, ids);
    return {};
  },
});
