/** Adds the questions of a preview to the bank, a few in each step. */
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import { unlessAllowed } from "#slices/identity/api.ts";
import { addItems } from "../bank/add-items.ts";
import { fingerprintOf } from "../item/part-ids.ts";
import { editsBankOfImport } from "../policy.ts";
import type { QuestionBankTables } from "../tables.ts";
import { inBank } from "./preview.ts";
import type { ItemImportsTable, ItemImportLinesTable as Line } from "./tables.ts";

const stepItemsMax = 8;

export const itemApplier: Applier<QuestionBankTables, ItemImportsTable, Line> = {
  problem: unlessAllowed(editsBankOfImport),
  pending: (lines, row) =>
    lines.where("position", ">", row.applied_to).where("outcome", "!=", "refused").limit(stepItemsMax),
  async apply(step, row, lines) {
    const results: Partial<Line>[] = [];
    for (const line of lines) results.push(await addLine(step, row, line));
    return results;
  },
  advance: (row, position, done) => ({
    applied_to: position,
    added: row.added + done.filter(({ item_id }) => item_id !== null).length,
  }),
};

async function addLine(
  step: Step<QuestionBankTables>,
  row: ItemImportsTable,
  line: Line,
): Promise<Partial<Line>> {
  const item = { ...present(line.item, "only refused lines have no item") };
  // Asked again, because someone may have imported the same file since the preview.
  if (!row.adds_duplicates && (await inBank(step.tx, row.course_id, [fingerprintOf(item.content)])).size > 0)
    return { skipped: "It's already in the question bank.", is_duplicate: true };
  if (item.category.length === 0) item.category = row.category;
  try {
    const [itemId = null] = await addItems(step, {
      courseId: row.course_id,
      by: row.applied_by ?? row.made_by,
      items: [item],
      // The process that read the file has already checked the mathematics.
      isMathChecked: true,
    });
    return { item_id: itemId, item: null };
  } catch (error) {
    // The bank is full, or the images of an old preview have expired. Both are found before anything is written.
    if (error instanceof Refusal) return { skipped: error.message };
    throw error;
  }
}
