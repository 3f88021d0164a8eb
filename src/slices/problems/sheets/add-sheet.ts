/** Adds a file with problems as a new sheet, or a file with their solutions to a sheet. It's uploaded, or a material. */

import { z } from "zod";
import { stripLimits } from "#engines/documents/cutting/cut.ts";
import { readableKindOf, readingTypeOf } from "#engines/documents/port.ts";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext } from "#kernel/declare/operation.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import { type FileReference, uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { changedBy, courseIdField, isCourseStaff, requireStorage } from "#slices/courses/api.ts";
import { materialIdField, openMaterials } from "#slices/materials/api.ts";
import { sheetRows } from "../policy.ts";
import { sheetIdField, sheetsMax } from "../schema.ts";
import type { ProblemSheetsTable, ProblemsTables } from "../tables.ts";
import { operation } from "../tables.ts";
import { keepFiles } from "./files.ts";
import { readSheet } from "./sheet-jobs.ts";

const fields = {
  courseId: courseIdField,
  sheetId: sheetIdField
    .optional()
    .meta({ description: "Set for a file with the solutions to this sheet. It replaces an earlier one." }),
};
const output = z.object({ sheetId: z.string() });
const refusals = {
  ...fileRefusals,
  course_storage_full: "too_large",
  too_many_sheets: "failed_precondition",
  sheet_busy: "failed_precondition",
} as const;
const tooLarge = `A sheet can have at most ${stripLimits.fileBytes / 1024 ** 2} MiB.`;
const titleLengthMax = 100;

/** The file never becomes a material, so search, the tutor and AI assistants don't get it. */
export const uploadSheet = operation({
  name: "problems.uploadSheet",
  summary: "Uploads an exercise sheet or past exam, or its solutions, and starts to find its problems.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ ...fields, uploadId: uploadIdField }),
  output,
  policy: isCourseStaff,
  refusals,
  prepare: (context) =>
    requireAttachable(context, {
      kinds: ["pdf", "document", "text"],
      bytesMax: stripLimits.fileBytes,
      tooLarge,
    }),
  handle(context) {
    const file = uploadOf(context);
    return addFile(context, file, {
      title: file.fileName.replace(/\.\w+$/, "").replaceAll("_", " "),
      moduleId: null,
    });
  },
});

/** The sheet keeps the file as it is now. Students only get its problems while they can open the material. */
export const addSheetFromMaterial = operation({
  name: "problems.addSheetFromMaterial",
  summary: "Takes a material as an exercise sheet, or as its solutions, and starts to find its problems.",
  kind: "command",
  input: z.strictObject({ ...fields, materialId: materialIdField }),
  output,
  policy: isCourseStaff,
  refusals,
  async handle(context) {
    const {
      tx,
      actor,
      now,
      input: { courseId, materialId },
    } = context;
    const material = (await openMaterials(tx, actor, { materialIds: [materialId], now })).get(materialId);
    const file = material?.courseId === courseId ? material.file : null;
    if (material === undefined || file === null)
      throw invalidField("materialId", "Choose a file of this course.");
    if (file.bytes > stripLimits.fileBytes) throw invalidField("materialId", tooLarge);
    return addFile(context, file, material);
  },
});

type Context = CommandContext<
  ProblemsTables,
  { readonly courseId: string; readonly sheetId?: string | undefined },
  unknown
>;

async function addFile(
  context: Context,
  file: FileReference,
  about: { readonly title: string; readonly moduleId: string | null; readonly materialId?: string },
) {
  const {
    tx,
    newId,
    enqueue,
    input: { courseId, sheetId },
  } = context;
  if (
    !["PDF", "document", "text"].includes(readableKindOf(readingTypeOf(file.mediaType, file.fileName)) ?? "")
  )
    throw invalidField("materialId", "Choose a PDF, a Word document, a Markdown file or a notebook.");
  await requireStorage(context, courseId, file.bytes);
  const sheet =
    sheetId === undefined
      ? await newSheet(context, about)
      : await tx.selectFrom("problem_sheets").selectAll().where("id", "=", sheetId).executeTakeFirst();
  if (sheet?.course_id !== courseId || sheet.removed_at !== null)
    throw refusalOfDecision(denyNotFound("sheet"));
  requireIdle(sheet);
  if (sheetId !== undefined && sheet.problem_strips === 0)
    throw invalidField("sheetId", "This sheet's own file couldn't be read. Remove it, and add another file.");
  const token = newId();
  const material_ids =
    about.materialId === undefined
      ? sheet.material_ids
      : [...new Set(sheet.material_ids).add(about.materialId)];
  await sheetRows.update(context, sheet, { state: "reading", failure: "", job_token: token, material_ids });
  const source = columnsOfFile(file);
  // The upload is kept under a temporary name until the job has read it, so the sheet's earlier file stays if reading fails.
  await keepFiles(context, sheet, [{ ...source, role: "cuts", name: "upload" }]);
  await enqueue(readSheet, {
    courseId,
    sheetId: sheet.id,
    token,
    role: sheetId === undefined ? "problems" : "solutions",
    source,
  });
  return { sheetId: sheet.id };
}

/** Refuses while a job works on the sheet. */
export function requireIdle({ job_token }: ProblemSheetsTable): void {
  if (job_token !== null)
    throw new Refusal("sheet_busy", "This sheet is still being prepared. Try again in a moment.");
}

async function newSheet(
  { tx, now, newId, actor, input: { courseId } }: Context,
  about: Parameters<typeof addFile>[2],
): Promise<ProblemSheetsTable> {
  const others = await tx
    .selectFrom("problem_sheets")
    .select("id")
    .where("course_id", "=", courseId)
    .execute();
  if (others.length >= sheetsMax)
    throw new Refusal("too_many_sheets", `A course can have at most ${sheetsMax} sheets.`);
  const sheet: ProblemSheetsTable = {
    id: newId(),
    course_id: courseId,
    title: about.title.slice(0, titleLengthMax).toWellFormed(),
    module_id: about.moduleId ?? "",
    activity_id: null,
    material_ids: null,
    earlier_hashes: null,
    last_mark_id: 0,
    is_released: false,
    state: "draft",
    failure: "",
    marks: [],
    removed_marks: null,
    texts: null,
    problem_strips: 0,
    solution_strips: 0,
    job_token: null,
    removed_at: null,
    version: 0,
    updated_by: changedBy(actor),
    updated_at: now,
  };
  await tx.insertInto("problem_sheets").values(sheet).execute();
  return sheet;
}
