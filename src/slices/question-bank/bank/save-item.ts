/** Changes an item. New content becomes a new version, so attempts keep what they were asked, and its key regrades them. */
import { isDeepStrictEqual } from "node:util";
import { type Contributors, gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import type { ReadSnapshot } from "#slices/grading/api.ts";
import { itemsChanged } from "../events.ts";
import type { ItemContent } from "../item/content.ts";
import { warningsInPool } from "../item/math-pool.ts";
import { itemRows } from "../policy.ts";
import { type ItemWithWarnings, type NewItem, type StoredItem, versionsMax } from "../schema.ts";
import type { ItemsTable, QuestionBankTables } from "../tables.ts";
import { keepImages } from "./images.ts";
import { keyUsers } from "./key-users.ts";
import { itemAt } from "./look-ups.ts";
import { columnsOf, insertVersion, listedItemOf } from "./rows.ts";

export const savingRefusals = {
  stale_version: "conflict",
  too_many_versions: "failed_precondition",
} as const;

/** The slow part of saving an item with this content, for `prepare`. */
export async function prepareSaving(
  { read, slices }: { readonly read: ReadSnapshot; readonly slices: Contributors },
  current: StoredItem,
  content: ItemContent,
) {
  const item = { ...current, version: current.version + 1, content };
  const users = isDeepStrictEqual(content, current.content) ? [] : keyUsers.of(slices);
  const forecasts = await gather(users, ({ forecast }) => forecast(read, item));
  return { content, forecasts, warnings: await warningsInPool(content) };
}

/** Saves what `change` makes of the item, unless it has a newer version than the input names. */
export async function saveItem(
  context: Pick<
    CommandContext<QuestionBankTables, { readonly version: number }, { readonly warnings: string[] }>,
    "tx" | "actor" | "now" | "input" | "emit" | "enqueue" | "facts" | "slices"
  > & { readonly found: FoundRow<ItemsTable> },
  change: (current: NewItem) => NewItem,
): Promise<ItemWithWarnings> {
  const { tx, input } = context;
  const { row } = context.found;
  await itemRows.requireVersion(tx, row, input.version);
  const current = await itemAt(tx, row);
  const item = change({ ...current, title: row.title });
  const { content } = item;
  const { warnings } = context.facts;
  const columns = { ...columnsOf(item), needs_key_review: false };
  context.emit(itemsChanged, { courseId: row.course_id });
  if (isDeepStrictEqual(content, current.content)) {
    await tx.updateTable("items").set(columns).where("id", "=", row.id).execute();
    return { ...listedItemOf({ ...row, ...columns }), content, warnings };
  }
  if (row.version >= versionsMax)
    throw new Refusal(
      "too_many_versions",
      `This question has ${versionsMax} versions. Duplicate it and edit the copy.`,
    );
  await keepImages(tx, row.course_id, content);
  const saved = await itemRows.update(context, row, columns);
  await insertVersion(tx, saved, content);
  const stored = { ...listedItemOf(saved), content };
  for (const { regrade } of keyUsers.of(context.slices)) await regrade(context, stored);
  return { ...stored, warnings };
}
