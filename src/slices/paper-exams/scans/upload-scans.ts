/** Takes a stack from a copier, or a student's photo. */

import { z } from "zod";
import { scanMediaTypes } from "#engines/documents/scans/scans.ts";
import { requireAttachable } from "#kernel/attachments/attachments.ts";
import { columnsOfFile } from "#kernel/attachments/file-columns.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { fileRefusals } from "#kernel/files/file-kinds.ts";
import type { UploadedBlob } from "#kernel/files/held-blobs.ts";
import { uploadIdField, uploadOf } from "#kernel/files/held-blobs.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { notReadyRefusals, requireBlank } from "../exam/exams.ts";
import { holdFiles } from "../files.ts";
import { isStaffOfExam } from "../policy.ts";
import { examIdField, homeworkPagesMax, stackBytesMax } from "../schema.ts";
import type { Db, ExamRow, PaperRow, StackRow, Writing } from "../tables.ts";
import { operation } from "../tables.ts";
import { readStackJob, setStack } from "./read-stack.ts";

/** In one exam, or from one student. */
export const stacksMax = { scans: 1_000, homework: 2 * homeworkPagesMax };

export const stackRefusals = {
  ...fileRefusals,
  already_uploaded: "conflict",
  too_many_files: "failed_precondition",
} as const;

/** Refuses an upload that isn't a scan or a photo, or is too large. Call it in an operation's `prepare`. */
export async function requireScans(
  context: Parameters<typeof requireAttachable>[0],
  bytesMax: number,
  isUrgent = false,
): Promise<void> {
  const { fileName, mediaType } = uploadOf(context);
  if (!scanMediaTypes.includes(mediaType))
    throw new Refusal(
      "unsupported_type",
      `${fileName} isn't a scan or a photo. Use PDF, JPEG, HEIC, PNG, TIFF or WebP.`,
    );
  const megabytes = bytesMax / 1e6;
  await requireAttachable(context, {
    bytesMax,
    isUrgent,
    tooLarge: `A file can have at most ${megabytes} MB. Split it, or scan at 200 dpi.`,
  });
}

export function stacksOfPaper(
  db: Db,
  { exam_id, id }: { readonly exam_id: string; readonly id: string | null },
): Promise<StackRow[]> {
  return db
    .selectFrom("paper_stacks")
    .selectAll()
    .where("exam_id", "=", exam_id)
    .where("paper_id", id === null ? "is" : "=", id)
    .orderBy("id")
    .execute();
}

/**
 * Adds an uploaded file as a stack. If the same file failed partway before, reading resumes where it stopped, so no page is
 * stored twice. `paper` is only given for homework.
 */
export async function addStack(
  context: Writing & { readonly blob: UploadedBlob | null },
  exam: ExamRow,
  paper: PaperRow | null,
): Promise<string> {
  const { tx, newId, enqueue } = context;
  const file = columnsOfFile(uploadOf(context));
  const others = await stacksOfPaper(tx, { exam_id: exam.id, id: paper?.id ?? null });
  const same = others.find(({ digest }) => digest === file.sha256);
  if (same !== undefined && (same.state === "sorting" || same.failure === ""))
    throw new Refusal("already_uploaded", `This file was already uploaded, as ${same.title}.`);
  const max = paper === null ? stacksMax.scans : stacksMax.homework;
  if (others.length >= max)
    throw new Refusal(
      "too_many_files",
      `You can upload at most ${max} files here. Put several pages into one PDF.`,
    );
  const stack: StackRow = {
    id: newId(),
    course_id: exam.course_id,
    exam_id: exam.id,
    paper_id: paper?.id ?? null,
    title: file.file_name,
    digest: file.sha256,
    page_count: 0,
    pages_read: 0,
    ...same,
    state: same?.state === "submitted" ? "submitted" : "reading",
    failure: "",
  };
  if (same === undefined) await tx.insertInto("paper_stacks").values(stack).execute();
  else await setStack(tx, stack.id, { state: stack.state, failure: "" });
  await holdFiles(context, stack, [{ ...file, name: "stack" }], paper !== null);
  await enqueue(readStackJob, { courseId: exam.course_id, stackId: stack.id });
  return stack.id;
}

export const uploadScans = operation({
  name: "paper-exams.uploadScans",
  summary: "Uploads a stack of scanned pages, and starts to sort them into papers.",
  kind: "command",
  accepts: "blob",
  input: z.strictObject({ examId: examIdField, uploadId: uploadIdField }),
  output: z.object({ stackId: z.string() }),
  policy: isStaffOfExam,
  refusals: { ...stackRefusals, ...notReadyRefusals, course_storage_full: "too_large" },
  prepare: (context) => requireScans(context, stackBytesMax),
  async handle(context) {
    const { row: exam } = context.found;
    requireBlank(exam);
    await requireStorage(context, exam.course_id, uploadOf(context).bytes);
    return { stackId: await addStack(context, exam, null) };
  },
});
