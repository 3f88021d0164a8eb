/** Changes an item. New content becomes a new version, so attempts keep what they were asked. */
import { isDeepStrictEqual } from "node:util";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import type { FoundRow } from "#slices/courses/api.ts";
import { itemsChanged } from "../events.ts";
import { itemRows } from "../policy.ts";
import { type ItemWithWarnings, type NewItem, versionsMax } from "../schema.ts";
import type { ItemsTable, QuestionBankTables } from "../tables.ts";
import { keepImages } from "./images.ts";
import { itemAt } from "./look-ups.ts";
import { columnsOf, insertVersion, listedItemOf } from "./rows.ts";

export const savingRefusals = {
  stale_version: "conflict",
  too_many_versions: "failed_precondition",
} as const;

/** Saves what `change` makes of the item, unless it has a newer version than the input names. */
export async function saveItem(
  context: Pick<
    CommandContext<QuestionBankTables, { readonly version: number }, { readonly warnings: string[] }>,
    "tx" | "actor" | "now" | "input" | "emit" | "facts"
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
  return { ...listedItemOf(saved), content, warnings };
}
