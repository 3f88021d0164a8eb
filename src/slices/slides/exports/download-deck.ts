import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { isStaffOfExport } from "../policy.ts";
import { operation } from "../tables.ts";
import { exportIdField } from "./exports.ts";

/** The file that `exportDeck` made. */
export const downloadDeck = operation({
  name: "slides.downloadDeck",
  summary: "Downloads an exported deck.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({ exportId: exportIdField }),
  output: FileReference,
  policy: isStaffOfExport,
  refusals: { not_ready: "failed_precondition" },
  async handle({ found }) {
    const { file } = found.row;
    if (file === null) throw new Refusal("not_ready", "The file isn't ready yet. Try again in a moment.");
    return file;
  },
});
