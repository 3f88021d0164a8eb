/** The files of a sheet: what was uploaded, its strips, and pictures. None of them is in the search index. */

import { text } from "node:stream/consumers";
import type { Kysely } from "kysely";
import type { BlobStore } from "#engines/blobs/port.ts";
import type { Picture } from "#engines/documents/cutting/cut.ts";
import { StrippedFile } from "#engines/documents/cutting/strips.ts";
import { attachments } from "#kernel/attachments/attachments.ts";
import { fileOf } from "#kernel/attachments/file-columns.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { FileRole } from "../marks/marks.ts";
import type { ProblemImage } from "../schema.ts";
import type { ProblemFilesTable, ProblemSheetsTable, ProblemsTables } from "../tables.ts";

export const sheetFiles = attachments<ProblemsTables, ProblemFilesTable>({
  table: "problem_files",
  key: ["course_id", "sheet_id", "role", "name"],
  holder: (row) => `problem_files:${row.sheet_id}:${row.role}:${row.name}`,
});

type Sheet = Pick<ProblemSheetsTable, "id" | "course_id">;

/** The columns that name a sheet in `problem_files` and `problems`. */
export const ofSheet = ({ id, course_id }: Sheet) => ({ course_id, sheet_id: id });

/** A file that a job has stored, and that no row holds yet. */
export type Stored = Pick<ProblemFilesTable, "role" | "name" | "media_type" | "bytes" | "sha256">;

export async function storePicture(
  services: Services,
  role: Stored["role"],
  { imageId, mediaType, bytes }: Picture,
): Promise<Stored> {
  const file = await storeBytes(services, "system:problems", bytes);
  return { role, name: imageId, media_type: mediaType, bytes: file.bytes, sha256: file.sha256 };
}

/** Adds files, or replaces those with the same name. Safe to repeat. */
export async function keepFiles(
  step: Step<ProblemsTables>,
  sheet: Sheet,
  files: readonly (Stored & { file_name?: string })[],
): Promise<void> {
  for (const { role, name, ...file } of files) {
    const key = { ...ofSheet(sheet), role, name };
    const [row] = await sheetFiles.list(step.tx, key);
    const columns = { file_name: `${name}.${file.media_type.split("/")[1]}`, ...file };
    if (row === undefined) await sheetFiles.insert(step, { ...key, ...columns });
    else await sheetFiles.update(step, row, columns);
  }
}

/** Deletes some pictures of a role that are no longer used. Any others go the next time, or with the course. */
export async function dropPicturesExcept(
  step: Step<ProblemsTables>,
  sheet: Sheet,
  role: Stored["role"],
  used: readonly string[],
): Promise<void> {
  const kept = new Set(["source", "strips", ...used]);
  const rows = await sheetFiles.list(step.tx, { ...ofSheet(sheet), role });
  await sheetFiles.drop(step, {
    ...ofSheet(sheet),
    role,
    name: rows.flatMap(({ name }) => (kept.has(name) ? [] : name)),
  });
}

/** The ids of the pictures that some Markdown shows. One that is only named in a picture's description doesn't count. */
export const pictureIdsIn = (shown: unknown): string[] => [
  ...new Set(JSON.stringify(shown).match(/(?<=(?<!\\)\]\(image:)[0-9a-f]{32}/g)),
];

/** The sheet's pictures with these ids. Pass only what the reader may see, and nothing that a student wrote. */
export async function picturesOf(
  db: Kysely<ProblemsTables>,
  sheet: Sheet,
  ids: readonly string[],
): Promise<ProblemImage[]> {
  const rows = await sheetFiles.list(db, { ...ofSheet(sheet), name: ids });
  return [...new Map(rows.map((row) => [row.name, { imageId: row.name, file: fileOf(row) }])).values()];
}

export interface Reading {
  read<Result>(work: (db: Kysely<ProblemsTables>) => Promise<Result>): Promise<Result>;
}

/** The strips of both files. A file that the sheet doesn't have has none. */
export async function loadStrips(
  { read }: Reading,
  blobs: Pick<BlobStore, "open">,
  sheet: Sheet,
): Promise<Record<FileRole, StrippedFile>> {
  const rows = await read((db) => sheetFiles.list(db, { ...ofSheet(sheet), name: "strips" }));
  async function load(role: FileRole): Promise<StrippedFile> {
    const row = rows.find((each) => each.role === role);
    return row === undefined
      ? { strips: [], pages: [], figures: [] }
      : StrippedFile.parse(JSON.parse(await text(await blobs.open(row.sha256))));
  }
  return { problems: await load("problems"), solutions: await load("solutions") };
}
