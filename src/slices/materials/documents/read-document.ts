import { z } from "zod";
import { type ReadDocument, UnreadableFile } from "#engines/documents/port.ts";
import { lanes } from "#kernel/declare/job.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { job, type MaterialDocumentsTable } from "../tables.ts";
import { documentHolder } from "./documents.ts";
import { readDocumentType } from "./read-document-type.ts";

/** What changes in the document's row. Empty if no one is waiting for it. */
type Converted = Partial<
  Pick<MaterialDocumentsTable, "state" | "problem" | "html_sha256" | "html_bytes" | "is_cut">
>;

/**
 * Converts an office document in the background, in the document reader's process, and stores the result as a file. If that
 * fails, it keeps what an earlier reader made, or else records the reason.
 */
export const readDocument = job<{ sha256: string }, Converted>({
  name: readDocumentType.name,
  title: "Prepare a document for the browser",
  lane: lanes.documents,
  where: "anyNode",
  inputSchema: z.object({ sha256: z.string() }),
  async run({ input: { sha256 }, read, services, signal }) {
    const row = await read((db) =>
      db.selectFrom("material_documents").selectAll().where("sha256", "=", sha256).executeTakeFirst(),
    );
    if (row?.state !== "waiting") return {};
    let document: ReadDocument;
    try {
      const path = await services.blobs.localPath(sha256);
      document = await services.documents.readDocument(path, row.format, signal);
    } catch (error) {
      if (!(error instanceof UnreadableFile) || signal.aborted) throw error;
      return row.html_sha256 === "" ? { state: "failed", problem: error.message } : { state: "ready" };
    }
    const html = await storeBytes(services, "system:materials", Buffer.from(document.html));
    return {
      state: "ready",
      html_sha256: html.sha256,
      html_bytes: html.bytes,
      is_cut: document.isCut,
    };
  },
  async finish({ tx, blobs, input: { sha256 }, result }) {
    if (result.state === undefined) return;
    const earlier = await tx
      .selectFrom("material_documents")
      .select("html_sha256 as html")
      .where("sha256", "=", sha256)
      .where("state", "=", "waiting")
      .executeTakeFirst();
    if (earlier === undefined) return;
    await tx.updateTable("material_documents").set(result).where("sha256", "=", sha256).execute();
    const { html_sha256: html = earlier.html, html_bytes: bytes = 0 } = result;
    if (html === earlier.html) return;
    await blobs.hold({ sha256: html, bytes }, documentHolder(sha256));
    if (earlier.html !== "") await blobs.release(earlier.html, documentHolder(sha256));
  },
});
