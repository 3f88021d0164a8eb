import { z } from "zod";
import { exactTime } from "#base/time.ts";
import { gather } from "#kernel/contributions/point.ts";
import { isPerson } from "#kernel/declare/policy.ts";
import { jobField, jobProgress } from "#kernel/jobs/progress.ts";
import { namesOf } from "#slices/identity/api.ts";
import { seesPredictions } from "../policy.ts";
import { exportKindField, groupSizeMin, instantField } from "../schema.ts";
import { operation } from "../tables.ts";
import { consentingAt } from "./consent.ts";
import { stateOfExport } from "./exports.ts";

const listedMax = 50;

const FeatureExport = z
  .object({
    exportId: z.string(),
    model: z.string(),
    kind: exportKindField,
    purpose: z.string(),
    createdBy: z.string().meta({ description: "The name of the admin." }),
    createdAt: instantField,
    isOwn: z.boolean().meta({ description: "Only the admin who made an export can download it." }),
    state: z.enum(["working", "ready", "empty", "withdrawn", "expired"]).meta({
      id: "FeatureExportState",
      description: "`empty`: no course had enough students. `withdrawn`: a student withdrew their consent.",
    }),
    rowCount: z.int(),
    studentCount: z.int(),
    suppressedCount: z.int().meta({ description: "Rows that were left out to protect small groups." }),
    isSample: z
      .boolean()
      .meta({ description: "Whether there were so many rows that students were sampled." }),
    job: jobField,
  })
  .meta({ id: "FeatureExport" });

/** Only lists the latest exports. Older ones are in the audit trail. */
export const listFeatureExports = operation({
  name: "predictions.listFeatureExports",
  summary: `Lists the last ${listedMax} exports of features, and says how many people allow research.`,
  kind: "read",
  input: z.strictObject({}),
  output: z.object({ exports: z.array(FeatureExport), consentCount: z.int(), groupSizeMin: z.int() }),
  policy: seesPredictions,
  async handle({ db, actor, now }) {
    const rows = await db
      .selectFrom("feature_exports")
      .selectAll()
      .orderBy("id", "desc")
      .limit(listedMax)
      .execute();
    const nameOf = await namesOf(
      db,
      rows.map((row) => row.created_by),
    );
    const exports = await gather(rows, async (row) => [
      {
        exportId: row.id,
        model: row.model,
        kind: row.kind,
        purpose: row.purpose,
        createdBy: nameOf(row.created_by),
        createdAt: row.created_at,
        isOwn: isPerson(actor, row.created_by),
        state: stateOfExport(row, exactTime(now)),
        rowCount: row.row_count,
        studentCount: row.student_count,
        suppressedCount: row.suppressed_count,
        isSample: row.is_sample,
        job: row.state === "working" ? await jobProgress(db, row.job_id) : null,
      },
    ]);
    return { exports, consentCount: (await consentingAt(db, exactTime(now))).size, groupSizeMin };
  },
});
