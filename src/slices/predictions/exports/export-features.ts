import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { personOf } from "#kernel/declare/policy.ts";
import { seesPredictions } from "../policy.ts";
import { requireModel } from "../registry/versions.ts";
import { exportKindField, modelField } from "../schema.ts";
import { operation } from "../tables.ts";
import { exportJob } from "./export-job.ts";
import { downloadableMs, exportsPerDayMax } from "./exports.ts";

/** Follow it with `listFeatureExports`, and get the file with `downloadFeatures`. */
export const exportFeatures = operation({
  name: "predictions.exportFeatures",
  summary: "Writes the examples of a model to a Parquet file, with pseudonyms and without small groups.",
  kind: "command",
  input: z.strictObject({
    model: modelField,
    kind: exportKindField,
    purpose: lineField(
      200,
      "Who gets the data, and for what. Other admins and the students in it can read this.",
    ),
  }),
  output: z.object({ exportId: z.string() }),
  policy: seesPredictions,
  refusals: { too_many_exports: "failed_precondition" },
  async handle({ input, tx, slices, actor, now, newId, enqueue }) {
    requireModel(slices, input.model);
    const recent = await tx
      .selectFrom("feature_exports")
      .select("id")
      .where("created_at", ">", now - downloadableMs)
      .execute();
    if (recent.length >= exportsPerDayMax)
      throw new Refusal(
        "too_many_exports",
        `The school can make ${exportsPerDayMax} exports a day. Try again tomorrow.`,
      );
    const exportId = newId();
    await tx
      .insertInto("feature_exports")
      .values({
        ...input,
        id: exportId,
        created_by: personOf(actor).personId,
        created_at: now,
        job_id: await enqueue(exportJob, { exportId }),
        state: "working",
        row_count: 0,
        student_count: 0,
        suppressed_count: 0,
        is_sample: false,
      })
      .execute();
    return { exportId };
  },
});
