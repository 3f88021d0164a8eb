import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { seesPredictions } from "../policy.ts";
import { operation } from "../tables.ts";
import { stateOfExport } from "./exports.ts";

const whyNoFile = {
  working: "The file isn't ready yet. Try again in a moment.",
  empty: "No course had enough students for an export.",
  withdrawn: "A student has withdrawn their consent since this export. Make a new one.",
  expired: "Exports can be downloaded for a day. Make a new one.",
};

/** Only for the admin who made the export, so that the audit trail shows who has the data. */
export const downloadFeatures = operation({
  name: "predictions.downloadFeatures",
  summary: "Downloads the Parquet file of an export that you made.",
  kind: "read",
  returns: "blob",
  input: z.strictObject({
    exportId: z.string().min(1).max(64).meta({ description: "The id of the export." }),
  }),
  output: FileReference,
  policy: seesPredictions,
  refusals: { no_file: "failed_precondition" },
  async handle({ db, input, actor, now }) {
    const row = await db
      .selectFrom("feature_exports")
      .selectAll()
      .where("id", "=", input.exportId)
      .executeTakeFirst();
    if (row === undefined || !isPerson(actor, row.created_by))
      throw new Refusal("not_found", "You have no export with this id.");
    const state = stateOfExport(row, exactTime(now));
    if (state !== "ready") throw new Refusal("no_file", whyNoFile[state]);
    return FileReference.parse(row.file ?? null);
  },
});
