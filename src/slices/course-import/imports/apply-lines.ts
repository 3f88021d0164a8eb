/** Adds the items of a preview to the course, a few in each step. Each is added by the slice that owns its kind. */

import { present } from "#base/assert.ts";
import type { ImportStep, PortableItem } from "#contributions/portable.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { anonymous } from "#kernel/declare/actor.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { Applier } from "#kernel/imports/spec.ts";
import { asCommand } from "#kernel/jobs/as-command.ts";
import { activitiesByIds, canBeDraft, kindOf, kindsOf, setActivity } from "#slices/activities/api.ts";
import { announceImportedContent, studentIdsOf } from "#slices/courses/api.ts";
import { addImportedColumn } from "#slices/grades/api.ts";
import { actorOfPerson, unlessAllowed } from "#slices/identity/api.ts";
import { placeInModule } from "#slices/materials/api.ts";
import { isStaffOfImport } from "../policy.ts";
import type { PlannedItem } from "../stored-values.ts";
import type { CourseImportsTable, CourseImportTables, CourseImportLinesTable as Line } from "../tables.ts";
import { contentKinds } from "./content-kinds.ts";
import { gradesRuledBy } from "./grade-scope.ts";
import { refusalOf } from "./refusal-of.ts";
import { type Arriving, prepareRows } from "./write-rows.ts";

const stepLinesMax = 8;
/** The limit for what one step adds along with its items: images, and the rows of Lyceum's own exports. */
const stepDetailsMax = 20;

export const courseApplier: Applier<CourseImportTables, CourseImportsTable, Line> = {
  problem: unlessAllowed(isStaffOfImport),
  pending: (lines, row) =>
    lines.where("position", ">", row.applied_to).where("plan", "is not", null).limit(stepLinesMax),
  async apply(step, row, lines, slices) {
    const acting = await importStep(step, slices, row.course_id, row.applied_by);
    const results: Partial<Line>[] = [];
    const skippedIds = await skippedItemIds(step, row);
    let details = 0;
    for (const line of lines) {
      const plan: PlannedItem = present(line.plan, "only lines with a plan are pending");
      details += plan.item.images.length + (plan.rows?.rows.length ?? 0);
      if (results.length > 0 && details > stepDetailsMax) break;
      const change = { id: line.item_id, grades: gradesRuledBy(line.kind, row.course_id) };
      const skipped = await refusalOf(async () => {
        const added = await asCommand(acting, change, (guarded) =>
          addLine(guarded, { line, choices: row, skippedIds }, plan),
        );
        results.push({ plan: null, ...added });
      });
      if (skipped === null) continue;
      skippedIds.add(line.item_id);
      results.push({ plan: null, outcome: "refused", skipped });
    }
    return results;
  },
  advance(row, position, done, previewed) {
    // A line can turn out worse than the preview said, because of the choices or a change in the course.
    const recounted = (outcome: Line["outcome"]) => {
      const countIn = (lines: readonly Line[]) => lines.filter((line) => line.outcome === outcome).length;
      return row[outcome] - countIn(previewed) + countIn(done);
    };
    return {
      applied_to: position,
      added: row.added + done.filter((line) => line.skipped === null).length,
      exact: recounted("exact"),
      degraded: recounted("degraded"),
      refused: recounted("refused"),
    };
  },
  // Rows that are written by a course part send no events of their own, so the import announces its content once at the end.
  finish: (step, row) => announceImportedContent(step, row.course_id),
};

async function skippedItemIds(
  { tx }: Step<CourseImportTables>,
  row: CourseImportsTable,
): Promise<Set<string>> {
  if (row.skipped === 0) return new Set();
  const lines = await tx
    .selectFrom("course_import_lines")
    .select("item_id")
    .where("import_id", "=", row.id)
    .where("skipped", "is not", null)
    .execute();
  return new Set(lines.map(({ item_id }) => item_id));
}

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
/** The settings that are dates, or that make no sense without a due date. */
const settingsWithDates = [...dateSettings, "latePolicy", "withdrawal"];

function asChosen(item: PortableItem, row: Arriving["choices"]): PortableItem {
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
  arriving: Arriving,
  plan: PlannedItem,
): Promise<Partial<Line>> {
  const { tx, slices, courseId } = step;
  const { line, choices } = arriving;
  const { key, fingerprint } = plan;
  const kind = present(contentKinds(slices).get(line.kind), "the preview found its kind");
  const rows = plan.rows && (await prepareRows(step, arriving, plan.rows));
  const isPublished = plan.item.isPublished && rows?.mayPublish !== false;
  const item = asChosen({ ...plan.item, isPublished }, choices);
  await kind.add(step as never, item);
  const notes = [...line.notes, ...((await rows?.write(item)) ?? [])];
  await tx
    .insertInto("imported_items")
    .values({ id: `${courseId}:${key}`, course_id: courseId, item_id: item.id, fingerprint })
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ item_id: item.id, fingerprint }))
    .execute();
  if (plan.column !== undefined) await addImportedColumn(step, item.id, plan.column);
  const isActivity = kindsOf(slices).has(line.kind);
  // Record the activity as a copy. Otherwise last term's dates would make it count as over, which would reveal its solutions.
  if (isActivity) await setActivity(tx, item.id, { copied_at: step.now });
  if (isActivity && (await wouldBeMissing(step, item.id))) {
    await setActivity(tx, item.id, { published: false });
    notes.push("It's a draft, because its deadline has passed. Change its dates before you publish it.");
  }
  const notPlaced = isActivity && plan.isPlaced ? await refusalOf(() => placeInModule(step, item)) : null;
  if (notPlaced !== null) notes.push(`It isn't in its module. ${notPlaced}`);
  return { status: "added", outcome: notes.length > 0 ? "degraded" : "exact", notes };
}

/** With last term's dates, the course's students would get a 0 for work that they never saw. */
async function wouldBeMissing({ tx, slices, courseId, now }: ImportStep<CourseImportTables>, id: string) {
  const [work] = await activitiesByIds(tx, [id]);
  if (!work?.published || !work.graded || !canBeDraft(kindOf(slices, work))) return false;
  return (work.due_at ?? work.closes_at ?? Infinity) <= now && (await studentIdsOf(tx, courseId)).size > 0;
}
