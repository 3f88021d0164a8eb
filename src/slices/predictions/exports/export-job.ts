/** Writes the examples of a model, as of the time of the request, to a Parquet file. */

import { z } from "zod";
import { FinalFailure } from "#kernel/declare/job.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { logDisclosureOutside } from "#slices/consent/api.ts";
import { modelNamed } from "../registry/versions.ts";
import { job } from "../tables.ts";
import { trainingLane } from "../training/check-job.ts";
import { loadExamples } from "../training/examples.ts";
import { consentingAt } from "./consent.ts";
import { parquetFile } from "./parquet.ts";
import { pseudonymize, withoutSmallCourses } from "./pseudonymize.ts";

export const exportJob = job({
  name: "predictions.writeExport",
  title: "Export the features of a prediction model",
  lane: trainingLane,
  where: "anyNode",
  attemptsMax: 3,
  inputSchema: z.object({ exportId: z.string() }),
  async run({ input: { exportId }, read, services, signal, progress, now }) {
    const { slices } = services;
    const readRow = () =>
      read((db) =>
        db.selectFrom("feature_exports").selectAll().where("id", "=", exportId).executeTakeFirstOrThrow(),
      );
    const row = await readRow();
    const model = modelNamed(slices, row.model);
    if (model === undefined) throw new FinalFailure("This release doesn't have this model.");
    const { examples, isSample } = await loadExamples(
      model,
      { asOf: row.created_at, slices, read },
      {
        only: row.kind === "research" ? await read((db) => consentingAt(db, row.created_at)) : undefined,
        signal,
        onPage: (count) => progress(0.1, `${count.toLocaleString("en")} ${model.exampleNoun} read`),
      },
    );
    progress(0.6, "Writing the file");
    const kept = await withoutSmallCourses(examples);
    // Each export has its own pseudonyms, so that two of them can't be joined by student.
    const rows = await pseudonymize(kept, services.tokens.secretFor("export-pseudonyms", exportId));
    const counts = {
      row_count: rows.length,
      student_count: rows.filter(({ sequence }) => sequence === 1).length,
      suppressed_count: examples.length - rows.length,
      is_sample: isSample,
    };
    if (rows.length === 0) return { ...counts, state: "empty" as const, file: null };
    const metadata = { model: model.name, format: `${model.format}`, kind: row.kind, export_id: exportId };
    const parquet = await parquetFile(rows, model.featureNames, metadata);
    const { sha256, bytes } = await storeBytes(services, "system:predictions", parquet);
    const fileName = `${model.name}-${row.kind}-${new Date(row.created_at).toISOString().slice(0, 10)}.parquet`;
    const file = { fileName, mediaType: "application/vnd.apache.parquet", sha256, bytes };
    if ((await readRow()).state === "working") {
      const kind = row.kind === "research" ? "research_export" : "feature_export";
      const personIds = kept.map(({ personId }) => personId);
      await logDisclosureOutside(
        { read, command: services.command, now },
        { kind, personIds, recipient: row.purpose },
      );
    }
    return { ...counts, state: "ready" as const, file };
  },
  async finish({ tx, input, result }) {
    // Someone may have withdrawn their consent in the meantime.
    await tx
      .updateTable("feature_exports")
      .set(result)
      .where("id", "=", input.exportId)
      .where("state", "=", "working")
      .execute();
  },
});
