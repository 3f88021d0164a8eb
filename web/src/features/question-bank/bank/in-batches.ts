/** Commands for any number of questions. The server takes only so many at a time. */
import { command } from "../../../client/client.ts";
import type { CommandInput } from "../../../client/contract.ts";
import { refresh } from "../../../client/data.ts";
import type { ListedItem } from "../item-types.ts";

async function inBatches(
  items: readonly ListedItem[],
  size: number,
  send: (itemIds: string[]) => Promise<unknown>,
) {
  // Oldest first, so that copies keep their order.
  const ids = items.map(({ itemId }) => itemId).sort();
  try {
    while (ids.length > 0) await send(ids.splice(0, size));
  } finally {
    await refresh();
  }
}

export type Changes = Omit<CommandInput<"question-bank.organizeItems">, "courseId" | "itemIds">;

export function organize(courseId: string, items: readonly ListedItem[], changes: Changes): Promise<void> {
  return inBatches(items, 100, (itemIds) =>
    command("question-bank.organizeItems", { courseId, itemIds, ...changes }),
  );
}

/** `onCopied` hears of each batch, so that trying again after an error doesn't copy it twice. */
export function copyTo(
  courseId: string,
  items: readonly ListedItem[],
  onCopied: (itemIds: string[]) => void,
): Promise<void> {
  return inBatches(items, 20, async (itemIds) => {
    await command("question-bank.copyItems", {
      courseId,
      fromCourseId: items[0]?.courseId ?? courseId,
      itemIds,
    });
    onCopied(itemIds);
  });
}
