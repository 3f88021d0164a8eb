/** The files of exams, stacks, pages and papers. None of them is in the search index. */

import { buffer } from "node:stream/consumers";
import { UnreadableFile } from "#engines/documents/port.ts";
import type { Source } from "#engines/documents/scans/scans.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import type { FileColumns } from "#kernel/attachments/file-columns.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { Lane } from "#kernel/declare/job.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { Db, FileRow, PaperExamsTables, Writing } from "./tables.ts";

export const paperFiles = attachments<PaperExamsTables, FileRow>({
  table: "paper_files",
  key: ["course_id", "owner_id", "name"],
  holder: (row) => `paper_files:${row.owner_id}:${row.name}`,
});

type Owner = { readonly id: string; readonly course_id: string };

/** The columns that name the files of an exam, stack, page or paper. */
export const ofOwner = ({ id, course_id }: Owner) => ({ course_id, owner_id: id });

/** A file that is stored, and that no row holds yet. */
export type StoredFile = FileColumns & { readonly name: string };

/** `fileName` is what it's downloaded as. */
export async function storeFile(
  services: Services,
  name: string,
  fileName: string,
  content: Uint8Array,
): Promise<StoredFile> {
  const { bytes, sha256, mediaType } = await storeBytes(services, "system:paper-exams", content);
  return { name, file_name: fileName, media_type: mediaType, bytes, sha256 };
}

/** Adds files, or replaces those with the same name. Safe to repeat. */
export async function holdFiles(
  step: Writing,
  owner: Owner,
  files: readonly StoredFile[],
  is_submitted = false,
): Promise<void> {
  const rows = await paperFiles.list(step.tx, ofOwner(owner));
  for (const file of files) {
    const row = rows.find(({ name }) => name === file.name);
    if (row === undefined) await paperFiles.insert(step, { ...ofOwner(owner), ...file, is_submitted });
    else await paperFiles.update(step, row, file);
  }
}

/** One file, if the owner has it. */
export async function fileNamed(db: Db, owner: Owner, name: string): Promise<FileRow | undefined> {
  return (await paperFiles.list(db, { ...ofOwner(owner), name }))[0];
}

/** Loads the files of these owners in one course. The function returns null for one that doesn't exist. */
export async function fileReader(db: Db, owners: readonly Owner[], names?: readonly string[]) {
  const [first] = owners;
  const rows =
    first === undefined
      ? []
      : await paperFiles.list(db, {
          course_id: first.course_id,
          owner_id: owners.map(({ id }) => id),
          ...(names && { name: names }),
        });
  const byKey = new Map(rows.map((row) => [`${row.owner_id} ${row.name}`, fileOf(row)]));
  return ({ id }: Pick<Owner, "id">, name: string): FileReference | null =>
    byKey.get(`${id} ${name}`) ?? null;
}

/** What the document reader's processes need to open a stored file. */
export async function sourceOf(
  { services, signal }: { readonly services: Services; readonly signal: AbortSignal },
  { sha256 }: Pick<FileRow, "sha256">,
): Promise<Source> {
  return { documents: services.documents, path: await services.blobs.localPath(sha256), signal };
}

export async function contentOf(
  { blobs }: Pick<Services, "blobs">,
  { sha256 }: Pick<FileRow, "sha256">,
): Promise<Buffer> {
  return buffer(await blobs.open(sha256));
}

/** Another attempt wouldn't make a file readable, so a job ends with the reason. */
export function failureOf(error: unknown): { failure: string } {
  if (error instanceof UnreadableFile) return { failure: error.message };
  throw error;
}

/** Scans take minutes, and must not hold up other documents. */
export const scansLane: Lane = { name: "scans", runningMax: 2 };
