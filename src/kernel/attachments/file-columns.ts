/** How a row describes a file. */

import { integer, type RowOf, text } from "../declare/column.ts";
import type { FileReference } from "../files/held-blobs.ts";

/** The columns of every table with files. */
export const fileColumns = { file_name: text, media_type: text, bytes: integer, sha256: text };
export type FileColumns = RowOf<typeof fileColumns>;

/** The file of a row, for the API. */
export function fileOf(row: FileColumns): FileReference {
  return { fileName: row.file_name, mediaType: row.media_type, bytes: row.bytes, sha256: row.sha256 };
}

/** The columns for a file. */
export function columnsOfFile(file: FileReference): FileColumns {
  return { file_name: file.fileName, media_type: file.mediaType, bytes: file.bytes, sha256: file.sha256 };
}
