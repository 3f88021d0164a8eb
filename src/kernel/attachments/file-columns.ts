/** How a row describes a file. */
import type { FileReference } from "../files/held-blobs.ts";

/** The columns of every table with files. */
export interface FileColumns {
  file_name: string;
  media_type: string;
  bytes: number;
  sha256: string;
}

/** The file of a row, for the API. */
export function fileOf(row: FileColumns): FileReference {
  return { fileName: row.file_name, mediaType: row.media_type, bytes: row.bytes, sha256: row.sha256 };
}

/** The columns for a file. */
export function columnsOfFile(file: FileReference): FileColumns {
  return { file_name: file.fileName, media_type: file.mediaType, bytes: file.bytes, sha256: file.sha256 };
}
