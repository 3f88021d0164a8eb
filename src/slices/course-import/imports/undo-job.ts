/** Removes what an import has added, last first, so that quizzes go before their questions and modules after their items. */

import { z } from "zod";
import type { ImportStep } from "#contributions/portable.ts";
import { gather } from "#kernel/contributions/point.ts";
import { lanes } from "#kernel/declare/job.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import { deletedIdsIn } from "#slices/activities/api.ts";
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
  // Work that someone has moved to the trash stays there, and goes on hiding its discussion or problem sheet.
  if ((await deletedIdsIn(tx, courseId)).includes(line.item_id)) return null;
  if (await anyStays(step, line, await usersOf(step, line))) return "Other things in the course use it.";
  const kind = contentKinds(slices).get(line.kind);
  const work = { courseId, workId: line.item_id };
  return refusalOf(() =>
    removeWithColumn(tx, work, async () => {
      await kind?.remove(step as never, line.item_id);
      await removeDetails(step, line);
    }),
  );
}

/** The ids of the items that need this one, such as a problem sheet whose solutions it keeps closed. */
function usersOf(
  step: ImportStep<CourseImportTables>,
  { kind, item_id }: CourseImportLinesTable,
): Promise<string[]> {
  return gather([...travelingParts(step.slices).values()], async ({ portable, read, idOf }) => {
    const ofOwn =
      portable.name === kind && "usedBy" in portable ? await portable.usedBy(arrivalStep(step), item_id) : [];
    const rows =
      portable.requiredIdOf === undefined
        ? []
        : await read({ db: step.tx as never, courseId: step.courseId });
    const requiring = rows.filter((row) => portable.requiredIdOf?.(row) === item_id);
    return [
      ...ofOwn,
      ...requiring.flatMap((row) =>
        "ownerOf" in portable ? portable.ownerOf(row) : (idOf(row as never) ?? []),
      ),
    ];
  });
}

/** Whether any of these items outlasts this undo. Other slices still list work that it has moved to the trash. */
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
    .where("status", "in", ["added", "removed"])
    .where("item_id", "in", ids)
    .execute();
  return removed.length < new Set(ids).size;
}
