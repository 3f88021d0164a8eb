/** The one way into the bank, for the editor, copies, imports and generated items. */

import { type Problem, Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { itemsChanged } from "../events.ts";
import { type ItemContent, tidied } from "../item/content.ts";
import { hasMath, problemsInPool } from "../item/math-pool.ts";
import { withStoredIds } from "../item/part-ids.ts";
import { problemsOf } from "../item/problems.ts";
import { itemsMax, type NewItem } from "../schema.ts";
import type { QuestionBankTables } from "../tables.ts";
import { keepImages } from "./images.ts";
import { columnsOf, insertVersion } from "./rows.ts";

/** What operations that add items declare. */
export const addingRefusals = { bank_full: "failed_precondition" } as const;

function refuseFor(found: readonly Problem[]): void {
  const problems = found.slice(0, 20).map(({ field, message }) => ({ field: `content.${field}`, message }));
  if (problems[0] !== undefined) throw new Refusal("invalid_input", problems[0].message, { problems });
}

/** Refuses an item with mathematics if it has problems. Call it before the transaction, and then pass `isMathChecked`. */
export async function checkMath(content: ItemContent | undefined): Promise<void> {
  if (content !== undefined && hasMath(content)) refuseFor(await problemsInPool(content));
}

/** The content as it will be stored. Refuses it if it has problems. */
export function contentToStore(
  content: ItemContent,
  previous: ItemContent | null,
  { newId, isMathChecked }: { readonly newId: () => string; readonly isMathChecked: boolean },
): ItemContent {
  if (!isMathChecked || !hasMath(content)) refuseFor(problemsOf(content));
  const stored = withStoredIds(tidied(content), previous, newId);
  return hasMath(stored) ? { ...stored, variables: stored.variables ?? [] } : stored;
}

/** Adds items and returns their ids. Each changes two rows, and one more for each new image. */
export async function addItems(
  { tx, now, newId, emit }: Pick<Step<QuestionBankTables>, "tx" | "now" | "newId" | "emit">,
  {
    courseId,
    by,
    items,
    ids: chosenIds = [],
    areCopies = false,
    isMathChecked = false,
  }: {
    readonly courseId: string;
    readonly by: string;
    readonly items: readonly (NewItem & { readonly needsKeyReview?: boolean })[];
    /** Ids that were chosen in advance, in the order of the items. */
    readonly ids?: readonly string[];
    /** Stored items have been checked already, which can take long. */
    readonly areCopies?: boolean;
    readonly isMathChecked?: boolean;
  },
): Promise<string[]> {
  const { count } = await tx
    .selectFrom("items")
    .select((each) => each.fn.countAll().as("count"))
    .where("course_id", "=", courseId)
    .executeTakeFirstOrThrow();
  if (Number(count) + items.length > itemsMax)
    throw new Refusal("bank_full", `A course can have at most ${itemsMax} questions.`, {
      kind: "failed_precondition",
    });
  const ids: string[] = [];
  for (const item of items) {
    const content = areCopies
      ? withStoredIds(item.content, null, newId)
      : contentToStore(item.content, null, { newId, isMathChecked });
    await keepImages(tx, courseId, content);
    const row = {
      ...columnsOf({ ...item, content }),
      id: chosenIds[ids.length] ?? newId(),
      course_id: courseId,
      archived_at: null,
      needs_key_review: item.needsKeyReview === true,
      version: 1,
      updated_by: by,
      updated_at: now,
    };
    await tx.insertInto("items").values(row).execute();
    await insertVersion(tx, row, content);
    ids.push(row.id);
  }
  emit(itemsChanged, { courseId });
  return ids;
}
