/** Adds the items of a preview to the course, a few in each step. Each is added by the slice that owns its kind. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { type ImportStep, type PortableItem, portableContent } from "#contributions/portable.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { anonymous } from "#kernel/declare/actor.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import { kindsOf } from "#slices/activities/api.ts";
import { addImportedColumn } from "#slices/grades/api.ts";
import { actorOfPerson, unlessAllowed } from "#slices/identity/api.ts";
import { placeInModule } from "#slices/materials/api.ts";
import { isStaffOfImport } from "../policy.ts";
import type { PlannedItem } from "../stored-values.ts";
import type { CourseImportsTable, CourseImportTables, CourseImportLinesTable as Line } from "../tables.ts";

const stepLinesMax = 8;
const stepImagesMax = 20;

export const courseApplier: Applier<CourseImportTables, CourseImportsTable, Line> = {
  problem: unlessAllowed(isStaffOfImport),
  pending: (lines, row) =>
    lines.where("position", ">", row.applied_to).where("plan", "is not", null).limit(stepLinesMax),
  async apply(step, row, lines, slices) {
    const acting = await importStep(step, slices, row.course_id, row.applied_by);
    const results: Partial<Line>[] = [];
    let images = 0;
    for (const line of lines) {
      const plan: PlannedItem = present(line.plan, "only lines with a plan are pending");
      images += plan.item.images.length;
      if (results.length > 0 && images > stepImagesMax) break;
      results.push({
        plan: null,
        ...(await addLine(acting, line, { ...plan, item: asChosen(plan.item, row) })),
      });
    }
    return results;
  },
  advance: (row, position, done) => ({
    applied_to: position,
    added: row.added + done.filter(({ status }) => status === "added").length,
  }),
};

/** The step, for the slices that own the content. `by` is the person who applied or undid the import. */
export async function importStep(
  step: Step<CourseImportTables>,
  slices: Contributors,
  courseId: string,
  by: string | null,
): Promise<ImportStep<CourseImportTables>> {
  const actor =
    by === "system" ? ({ kind: "system", name: "import" } as const) : await actorOfPerson(step.tx, by ?? "");
  return { ...step, courseId, actor: actor ?? anonymous, slices: slices as readonly Slice[] };
}

const dateSettings = ["availableFrom", "dueAt", "untilAt", "opensAt", "closesAt"];
/** They make no sense without a due date. */
const settingsWithDates = [...dateSettings, "latePolicy", "withdrawal"];

function asChosen(item: PortableItem, row: CourseImportsTable): PortableItem {
  const settings = Object.entries(item.settings).filter(
    ([name]) => !row.without_dates || !settingsWithDates.includes(name),
  );
  return {
    ...item,
    isPublished: item.isPublished && !row.as_drafts,
    settings: Object.fromEntries(settings),
  };
}

async function addLine(
  step: ImportStep<CourseImportTables>,
  line: Line,
  plan: PlannedItem,
): Promise<Partial<Line>> {
  const { tx, slices, courseId } = step;
  const { item, key, fingerprint } = plan;
  const kind = present(
    portableContent.of(slices).find((each) => each.kind === line.kind),
    "the preview found its kind",
  );
  const notAdded = await refusalOf(() => kind.add(step as never, item));
  if (notAdded !== null) return { skipped: notAdded };
  await tx
    .insertInto("imported_items")
    .values({ id: `${courseId}:${key}`, course_id: courseId, item_id: item.id, fingerprint })
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ item_id: item.id, fingerprint }))
    .execute();
  if (plan.column !== undefined) await addImportedColumn(step, item.id, plan.column);
  const isActivity = kindsOf(slices).has(line.kind);
  const notPlaced = isActivity && plan.isPlaced ? await refusalOf(() => placeInModule(step, item)) : null;
  if (notPlaced === null) return { status: "added" };
  return {
    status: "added",
    notes: [...line.notes, `It isn't in its module. ${notPlaced}`],
  };
}

/** Why a slice has refused, or null if it hasn't. Slices refuse before they write. */
export async function refusalOf(work: () => Promise<void>): Promise<string | null> {
  try {
    await work();
    return null;
  } catch (error) {
    if (error instanceof Refusal) return error.message;
    if (error instanceof z.ZodError) return `Lyceum can't store it. ${error.issues[0]?.message}`;
    throw error;
  }
}
