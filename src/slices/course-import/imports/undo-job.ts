/** Removes what an import has added, last first, so that quizzes go before their questions and modules after their items. */

import { z } from "zod";
import { dependentItems, type ImportStep } from "#contributions/portable.ts";
import { gather } from "#kernel/contributions/point.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import { asCommand } from "#kernel/jobs/as-command.ts";
import { activitiesByIds, deletedIdsIn, gradesOfRemoval } from "#slices/activities/api.ts";
import { removeWithColumn } from "#slices/grades/api.ts";
import { unlessAllowed } from "#slices/identity/api.ts";
import { idsInModule } from "#slices/materials/api.ts";
import { isStaffOfImport } from "../policy.ts";
import { type CourseImportTables, job, type CourseImportLinesTable as Line } from "../tables.ts";
import { importStep } from "./apply-lines.ts";
import { contentKinds } from "./content-kinds.ts";
import { gradesRuledBy } from "./grade-scope.ts";
import { refusalOf } from "./refusal-of.ts";
import { removeDetails } from "./write-rows.ts";

type Undoing = ImportStep<CourseImportTables>;

/** Lines to undo in one step. It's low, because removing one page can release many images. */
const stepLinesMax = 2;

export const undoJob = job({
  name: "course-import.undoCourseImport",
  title: "Undo the import of a course",
  inputSchema: z.strictObject({ importId: z.string() }),
  lane: lanes.bulk,
  attemptsMax: 20,
  async run({ input: { importId }, write, services, signal }) {
    while (await write((step) => undoNext(step, importId, services.slices))) signal.throwIfAborted();
    return {};
  },
  fail: ({ tx, input }) => stop(tx, input.importId),
});

/** Marks the undo as no longer running, so that someone can start it again for the remaining items. */
async function stop(tx: Step<CourseImportTables>["tx"], importId: string): Promise<void> {
  await tx
    .updateTable("course_imports")
    .set({ undo_state: null })
    .where("id", "=", importId)
    .where("undo_state", "=", "running")
    .execute();
}

/** Returns whether there is more to do. */
async function undoNext(
  step: Step<CourseImportTables>,
  importId: string,
  slices: readonly Slice[],
): Promise<boolean> {
  const { tx, now } = step;
  const row = await tx.selectFrom("course_imports").selectAll().where("id", "=", importId).executeTakeFirst();
  if (row?.undo_state !== "running") return false;
  if ((await unlessAllowed(isStaffOfImport)(tx, { ...row, applied_by: row.undone_by }, now)) !== null) {
    await stop(tx, importId);
    return false;
  }
  const acting = await importStep(step, slices, row.course_id, row.undone_by);
  let { kept } = row;
  let line: Line | undefined;
  for (let count = 0; count < stepLinesMax; count++) {
    line = await nextLine(acting, importId);
    if (line === undefined) break;
    const reason = await removeOrSayWhyNot(acting, line);
    if (reason !== null) kept++;
    await tx
      .updateTable("course_import_lines")
      .set({ status: reason === null ? "removed" : "kept", skipped: reason })
      .where("import_id", "=", importId)
      .where("position", "=", line.position)
      .execute();
  }
  await tx
    .updateTable("course_imports")
    .set({ kept, undo_state: line === undefined ? "done" : "running" })
    .where("id", "=", importId)
    .execute();
  return line !== undefined;
}

const linesOf = (tx: Undoing["tx"], importId: string, status: Line["status"]) =>
  tx
    .selectFrom("course_import_lines")
    .selectAll()
    .where("import_id", "=", importId)
    .where("status", "=", status);

/**
 * The next line to undo: the last one that is left. If another line's item depends on its item, that line goes first, because it
 * may have to be kept.
 */
async function nextLine(step: Undoing, importId: string): Promise<Line | undefined> {
  const left = linesOf(step.tx, importId, "added").orderBy("position", "desc").limit(1);
  const passed = new Set<string>();
  let line = await left.executeTakeFirst();
  while (line !== undefined) {
    passed.add(line.item_id);
    const ids = (await dependentIds(step, line)).filter((id) => !passed.has(id));
    const dependent =
      ids.length === 0 ? undefined : await left.where("item_id", "in", ids).executeTakeFirst();
    if (dependent === undefined) break;
    line = dependent;
  }
  return line;
}

/** Removes the item of a line, or returns why it stays. */
async function removeOrSayWhyNot(step: Undoing, line: Line): Promise<string | null> {
  const { tx, courseId, slices } = step;
  if (line.kind === "module" && (await anyStays(step, line, await idsInModule(tx, courseId, line.item_id))))
    return "It has other things in it.";
  // Work that someone has moved to the trash stays there, and goes on hiding its discussion or problem sheet.
  if ((await deletedIdsIn(tx, courseId)).includes(line.item_id)) return null;
  if (await anyStays(step, line, await dependentIds(step, line))) return "Other things in the course use it.";
  const kind = contentKinds(slices).get(line.kind);
  const [row] = await activitiesByIds(tx, [line.item_id]);
  const grades = row ? gradesOfRemoval({ found: { row } }) : gradesRuledBy(line.kind, courseId);
  return refusalOf(() =>
    asCommand(step, { id: line.item_id, grades }, (guarded) =>
      removeWithColumn(guarded.tx, { courseId, workId: line.item_id }, async () => {
        await kind?.remove(guarded as never, line.item_id);
        await removeDetails(guarded, line);
      }),
    ),
  );
}

async function dependentIds({ tx, slices, courseId }: Undoing, { item_id: id }: Line): Promise<string[]> {
  const items = await gather(dependentItems.of(slices), (find) => find(tx, { courseId, id }));
  return items.map((item) => item.id);
}

/** Whether any of these items wasn't removed by this undo. Other slices still list work that it has moved to the trash. */
async function anyStays({ tx }: Undoing, { import_id }: Line, ids: readonly string[]): Promise<boolean> {
  if (ids.length === 0) return false;
  const removed = await linesOf(tx, import_id, "removed").where("item_id", "in", ids).execute();
  return removed.length < new Set(ids).size;
}
