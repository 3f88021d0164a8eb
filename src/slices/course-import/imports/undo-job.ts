/** Removes what an import has added, last first, so that quizzes go before their questions and modules after their items. */

import { z } from "zod";
import type { ImportStep } from "#contributions/portable.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import { removeWithColumn } from "#slices/grades/api.ts";
import { unlessAllowed } from "#slices/identity/api.ts";
import { idsInModule } from "#slices/materials/api.ts";
import { travelingParts } from "../carried-rows.ts";
import { isStaffOfImport } from "../policy.ts";
import { type CourseImportLinesTable, type CourseImportTables, job } from "../tables.ts";
import { importStep } from "./apply-lines.ts";
import { arrivalStep, contentKinds } from "./content-kinds.ts";
import { refusalOf } from "./refusal-of.ts";
import { removeDetails } from "./write-rows.ts";

/** A page can release many images. */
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

/** What is left can be undone again. */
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
  const lines = await tx
    .selectFrom("course_import_lines")
    .selectAll()
    .where("import_id", "=", importId)
    .where("status", "=", "added")
    .orderBy("position", "desc")
    .limit(stepLinesMax)
    .execute();
  const acting = await importStep(step, slices, row.course_id, row.undone_by);
  let { kept } = row;
  for (const line of lines) {
    const reason = await whyKept(acting, line);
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
    .set({ kept, undo_state: lines.length > 0 ? "running" : "done" })
    .where("id", "=", importId)
    .execute();
  return lines.length > 0;
}

/** Removes the item of a line, or returns why it stays. */
async function whyKept(
  step: ImportStep<CourseImportTables>,
  line: CourseImportLinesTable,
): Promise<string | null> {
  const { tx, courseId, slices } = step;
  if (line.kind === "module" && (await anyStays(step, line, await idsInModule(tx, courseId, line.item_id))))
    return "It has other things in it.";
  const part = travelingParts(slices).get(line.kind)?.portable;
  const userIds = part && "usedBy" in part ? await part.usedBy(arrivalStep(step), line.item_id) : [];
  if (await anyStays(step, line, userIds)) return "Other things in the course use it.";
  const kind = contentKinds(slices).get(line.kind);
  const work = { courseId, workId: line.item_id };
  return refusalOf(() =>
    removeWithColumn(tx, work, async () => {
      await kind?.remove(step as never, line.item_id);
      await removeDetails(step, line);
    }),
  );
}

/** Whether any of these items wasn't removed by this undo. Other slices still list work that is in the trash. */
async function anyStays(
  { tx }: ImportStep<CourseImportTables>,
  { import_id }: CourseImportLinesTable,
  ids: readonly string[],
): Promise<boolean> {
  if (ids.length === 0) return false;
  const removed = await tx
    .selectFrom("course_import_lines")
    .select("item_id")
    .where("import_id", "=", import_id)
    .where("status", "=", "removed")
    .where("item_id", "in", ids)
    .execute();
  return removed.length < ids.length;
}
