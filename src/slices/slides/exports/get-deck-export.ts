import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { jobAbout, jobField } from "#kernel/jobs/progress.ts";
import { isStaffOfExport } from "../policy.ts";
import { operation } from "../tables.ts";
import { exportJob } from "./export-job.ts";
import { exportIdField } from "./exports.ts";

/** Once it has a file, get that with `downloadDeck`. */
export const getDeckExport = operation({
  name: "slides.getDeckExport",
  summary: "Says how far the export of a deck is, and what the file leaves out.",
  kind: "read",
  input: z.strictObject({ exportId: exportIdField }),
  output: z.object({ file: FileReference.nullable(), warnings: z.array(serverText), job: jobField }),
  policy: isStaffOfExport,
  handle: async ({ found: { row }, db }) => ({
    file: row.file,
    warnings: row.warnings,
    job: await jobAbout(db, [exportJob], row.id),
  }),
});
