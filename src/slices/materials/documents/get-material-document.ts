import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { hasStopped, jobAbout } from "#kernel/jobs/progress.ts";
import { rowAtRevision } from "../material/materials.ts";
import { opensMaterial } from "../policy.ts";
import { viewerOf } from "../reading/viewing.ts";
import { MaterialDocument, materialIdField, revisionField } from "../schema.ts";
import { operation } from "../tables.ts";
import { slidesOf } from "./convert-slides.ts";
import { formatOf } from "./documents.ts";
import { readDocumentType } from "./read-document-type.ts";

/** Right after the upload, the call waits for the conversion. While a newer reader is at work, it returns the earlier HTML. */
export const getMaterialDocument = operation({
  name: "materials.getMaterialDocument",
  summary: "Returns the contents of an office document as safe HTML, without scripts or external resources.",
  kind: "read",
  returns: "blobs",
  input: z.strictObject({ materialId: materialIdField, revision: revisionField.optional() }),
  output: MaterialDocument,
  policy: opensMaterial,
  refusals: { not_a_document: "failed_precondition" },
  isPending: ({ state, job }) => state === "waiting" && !hasStopped(job),
  async handle({ input, found: { row: current, access }, actor, db }) {
    const viewer = viewerOf(actor, access);
    const row = await rowAtRevision(db, current, input.revision, viewer);
    const format = formatOf(row);
    if (format === null)
      throw new Refusal(
        "not_a_document",
        "This material isn't an office document. Download its file instead.",
      );
    const found = await db
      .selectFrom("material_documents")
      .selectAll()
      .where("sha256", "=", row.sha256)
      .executeTakeFirst();
    const { materialId } = input;
    const state = found?.html_sha256 ? "ready" : found?.state;
    const job = state === "waiting" ? await jobAbout(db, [readDocumentType], row.sha256) : null;
    const about = { materialId, revision: row.revision, format, job, slides: await slidesOf(db, row) };
    // Documents older than the reader are requested by the schedule.
    if (found === undefined || state === undefined)
      return { ...about, state: "waiting" as const, problem: null, isCut: false, html: null };
    return {
      ...about,
      state,
      problem: found.problem === "" ? null : found.problem,
      isCut: found.is_cut,
      html:
        state === "ready"
          ? {
              fileName: `${row.title}.html`,
              mediaType: "text/html",
              bytes: found.html_bytes,
              sha256: found.html_sha256,
            }
          : null,
    };
  },
});
