/** Writes the rows of an item with the parts that copy a course, in the transaction that adds the item. */
import { present } from "#base/assert.ts";
import type { ImportStep, PortableItem } from "#contributions/portable.ts";
import { gather } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ArrivalStep } from "#kernel/imports/portable-part.ts";
import { canBeDraft, kindsOf, setActivity } from "#slices/activities/api.ts";
import { importCourseImages, loadCourseAccess, manages, portableImageAddress } from "#slices/courses/api.ts";
import { type CarriedRow, type TravelingPart, travelingParts } from "../carried-rows.ts";
import type { PlannedRows } from "../stored-values.ts";
import type { CourseImportLinesTable, CourseImportsTable, CourseImportTables } from "../tables.ts";
import { arrivalStep, loadPresent } from "./content-kinds.ts";
import { incompleteNote } from "./plan-rows.ts";
import { refusalOf } from "./refusal-of.ts";

type Step = ImportStep<CourseImportTables>;

/** A line that is being applied. `skippedIds` are the items of earlier lines that weren't added. */
export interface Arriving {
  readonly line: CourseImportLinesTable;
  readonly choices: Pick<CourseImportsTable, "as_drafts" | "without_dates">;
  readonly skippedIds: ReadonlySet<string>;
}

/** Decides whether the item may be published, before it's added. `write` then returns the notes for its line. */
export async function prepareRows(step: Step, { line, choices, skippedIds }: Arriving, planned: PlannedRows) {
  const parts = travelingParts(step.slices);
  const partOf = (name: string) => present(parts.get(name), "the preview found its part");
  const isInstructor = manages(await loadCourseAccess(step.tx, step.actor, step.courseId));
  const allowed = planned.rows.filter(({ part }) => isInstructor || !partOf(part).portable.needsInstructor);
  const mentioned = Object.entries(planned.itemIds);
  const knownIds = new Set(mentioned.flatMap(([id, itemId]) => (skippedIds.has(itemId) ? [] : id)));
  const hasLost = allowed.length < planned.rows.length || knownIds.size < mentioned.length;
  const mayPublish = !choices.as_drafts && !planned.isIncomplete && !hasLost;
  const notes = hasLost && !planned.isIncomplete ? [incompleteNote] : [];
  const arrival = arrivalStep(step, {
    notes,
    knownIds,
    isInstructor,
    mayPublish,
    keepsDates: !choices.without_dates,
  });

  /** Throws a `Refusal` before anything is written, if the item is a row itself and the course can't take it. */
  async function write({ images }: PortableItem): Promise<string[]> {
    const ownPart = parts.get(line.kind);
    const rowsOf = (rows: readonly CarriedRow[], name: string) =>
      rows.flatMap(({ part, row }) => (part === name ? row : []));
    if (ownPart !== undefined) await requireRoom(arrival, ownPart, rowsOf(allowed, line.kind));
    const text = JSON.stringify(allowed);
    const shown = images.filter((image) => text.includes(portableImageAddress(image)));
    const rows: CarriedRow[] = JSON.parse(await importCourseImages(step, { text, images: shown }));
    if (ownPart !== undefined) await writePart(arrival, ownPart, rowsOf(rows, line.kind));
    for (const name of new Set(rows.map(({ part }) => part))) {
      if (name === line.kind) continue;
      const reason = await refusalOf(() => writePart(arrival, partOf(name), rowsOf(rows, name)));
      if (reason === null) continue;
      notes.push(`A part of it is left out. ${reason}`);
      // The row that was left out may have restricted students' access, so the activity becomes a draft.
      const kind = kindsOf(step.slices).get(line.kind);
      if (kind && canBeDraft(kind)) await setActivity(step.tx, line.item_id, { published: false });
    }
    return notes;
  }
  return { mayPublish, write };
}

async function requireRoom(step: ArrivalStep<never>, part: TravelingPart, [row]: readonly unknown[]) {
  const { portable } = part;
  const refusal = (message: string) => new Refusal("failed_precondition", message);
  if (row === undefined) throw refusal("Only an instructor can import this.");
  if ("needsDates" in portable && !step.keepsDates)
    throw refusal("It needs a date. To add it, import the file again without removing the dates.");
  if ("hasNoDrafts" in portable && !step.mayPublish)
    throw refusal(
      "It can't be a draft. To add it, import the file again without keeping everything as a draft.",
    );
  const { count, twinOf } = await loadPresent(step.tx, step.courseId, part);
  if (twinOf(row) !== undefined) throw refusal("The course already has it.");
  if (count >= portable.max) throw refusal(`A course can have at most ${portable.max} of these.`);
}

async function writePart(
  step: ArrivalStep<never>,
  { portable, write }: TravelingPart,
  given: readonly unknown[],
) {
  const rows = await gather(given, async (row) => {
    const adapted = portable.adapt === undefined ? row : await portable.adapt(step, row);
    return adapted === null ? [] : [adapted];
  });
  if (portable.complete === undefined) return write(step as never, rows as never);
  for (const row of rows) await portable.complete(step, row);
}

/** Removes the details of an item that undoing has removed. */
export async function removeDetails(step: Step, { kind, item_id }: CourseImportLinesTable): Promise<void> {
  for (const { portable } of travelingParts(step.slices).values())
    if ("owners" in portable && (portable.owners === "any" || portable.owners.includes(kind)))
      await portable.remove?.(arrivalStep(step), item_id);
}
