/**
 * Office documents, converted in the background into HTML for browsers. They are stored by content, so copies of a
 * course and restored revisions don't need another conversion.
 */
import { type DocumentFormat, documentFormatOf, readerVersion } from "#engines/documents/port.ts";
import type { EnqueueOptions } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { MaterialDocumentsTable, MaterialsTables, RevisionColumns } from "../tables.ts";
import { readDocumentType } from "./read-document-type.ts";

/** The name under which a document's HTML is held. */
export function documentHolder(sha256: string): string {
  return `materials:document:${sha256}`;
}

/** The format of an office document, or null for any other file. */
export function formatOf({
  media_type,
  file_name,
}: Pick<RevisionColumns, "media_type" | "file_name">): DocumentFormat | null {
  return documentFormatOf(media_type, file_name);
}

/** Requests the conversion of an office document, unless it's done or on its way. Ignores other files. */
export async function wantDocument(
  { tx, now, enqueue }: Pick<Step<MaterialsTables>, "tx" | "now" | "enqueue">,
  file: Pick<RevisionColumns, "sha256" | "media_type" | "file_name">,
  options: EnqueueOptions = {},
): Promise<void> {
  const format = formatOf(file);
  if (format === null) return;
  const row: MaterialDocumentsTable = {
    sha256: file.sha256,
    state: "waiting",
    format,
    problem: "",
    html_sha256: "",
    html_bytes: 0,
    is_cut: false,
    reader_version: readerVersion,
    asked_at: now,
  };
  const added = await tx
    .insertInto("material_documents")
    .values(row)
    .onConflict((conflict) => conflict.doNothing())
    .returning("sha256")
    .execute();
  if (added.length > 0) await enqueue(readDocumentType, { sha256: file.sha256 }, options);
}
