/** The work that a review is about. In an anonymous round, its files are copies without their names and metadata. */
import { z } from "zod";
import { namelessEnding } from "#engines/documents/metadata/nameless-ending.ts";
import { canRemoveMetadata, withoutMetadata } from "#engines/documents/metadata/without-metadata.ts";
import { documentBytesMax, readingTypeOf, UnreadableFile } from "#engines/documents/port.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import { columnsOfFile, fileOf } from "#kernel/attachments/file-columns.ts";
import { jobFor, lanes } from "#kernel/declare/job.ts";
import { denyNotFound, refusalOfDecision } from "#kernel/declare/policy.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { loadAttempt } from "#slices/assignments/api.ts";
import type { Db, FilesTable, ReviewsTable, ReviewsTables, RoundsTable } from "../tables.ts";

export const reviewFiles = attachments<ReviewsTables, FilesTable>({
  table: "review_files",
  key: ["id"],
  holder: ({ id }) => `review-files:${id}`,
});

/** Everyone who reads a review gets the same files, because its notes name them by hash. */
export async function loadWork(
  db: Db,
  { row, parent }: { readonly row: ReviewsTable; readonly parent: RoundsTable },
) {
  const work = await loadAttempt(db, row.submission_id, row.attempt);
  if (work === null) throw refusalOfDecision(denyNotFound("submission"));
  if (!parent.anonymous) return { ...work, isPreparing: false, withheld: 0 };
  const copies = await reviewFiles.list(db, { submission_id: row.submission_id, attempt: work.attempt });
  const { ready = [], waiting = [], withheld = [] } = Object.groupBy(copies, ({ state }) => state);
  const isPreparing = waiting.length > 0;
  return { ...work, files: isPreparing ? [] : ready.map(fileOf), isPreparing, withheld: withheld.length };
}

/** Starts copying an attempt's files, once for all its reviewers. A file that could name its author is withheld. */
export async function prepareCopies(
  step: Pick<Step<ReviewsTables>, "tx" | "blobs" | "newId" | "enqueue">,
  attempt: Pick<FilesTable, "course_id" | "submission_id" | "attempt">,
  files: readonly FileReference[],
): Promise<void> {
  if ((await reviewFiles.list(step.tx, attempt)).length > 0) return;
  for (const [at, file] of files.entries()) {
    const type = readingTypeOf(file.mediaType, file.fileName);
    const row = {
      ...attempt,
      ...columnsOfFile(file),
      id: step.newId(),
      file_name: `submission-${at + 1}${namelessEnding(file.fileName, type)}`,
    };
    const canCopy = canRemoveMetadata(type, file.fileName) && file.bytes <= documentBytesMax;
    await reviewFiles.insert(step, { ...row, sha256: "", bytes: 0, state: canCopy ? "waiting" : "withheld" });
    if (canCopy)
      await step.enqueue(
        copyFile,
        { fileId: row.id, sha256: file.sha256, type },
        { courseId: row.course_id },
      );
  }
}

type Copied = Pick<FilesTable, "state" | "sha256" | "bytes">;
const withheldFile: Copied = { state: "withheld", sha256: "", bytes: 0 };

export const copyFile = jobFor<ReviewsTables>()({
  name: "reviews.copyFile",
  title: "Remove names from a file for peer review",
  lane: lanes.documents,
  where: "anyNode",
  inputSchema: z.object({ fileId: z.string(), sha256: z.string(), type: z.string() }),
  async run({ input, services, signal }): Promise<Copied> {
    try {
      const path = await services.blobs.localPath(input.sha256);
      const copy = await withoutMetadata(services.documents, { path, type: input.type }, signal);
      const { sha256, bytes } = await storeBytes(services, "system:reviews", copy);
      return { state: "ready", sha256, bytes };
    } catch (error) {
      if (error instanceof UnreadableFile) return withheldFile;
      throw error;
    }
  },
  finish: (step) => saveCopy(step, step.input.fileId, step.result),
  fail: (step) => saveCopy(step, step.input.fileId, withheldFile),
});

async function saveCopy(step: Step<ReviewsTables>, id: string, copy: Copied): Promise<void> {
  for (const row of await reviewFiles.list(step.tx, { id })) await reviewFiles.update(step, row, copy);
}
