/** An input for each operation of the predictions slice. */
import { tablesOf } from "#engines/store/port.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import type { TestKernel } from "#kernel/testing.ts";
import { parquetFile } from "#slices/predictions/exports/parquet.ts";
import type { PredictionsTables } from "#slices/predictions/tables.ts";

export async function predictionInputs({ kernel, clock }: TestKernel, adminId: string) {
  const model = "skill-mastery";
  const exportId = kernel.newId(clock.now());
  // This school has too few students for a real export.
  const { sha256, bytes } = await storeBytes(kernel.services, "system:test", await parquetFile([], [], {}));
  const file = { fileName: "features.parquet", mediaType: "application/vnd.apache.parquet", sha256, bytes };
  await kernel.store.write(({ database }) =>
    tablesOf<PredictionsTables>(database)
      .insertInto("feature_exports")
      .values({
        id: exportId,
        model,
        kind: "training",
        purpose: "A study",
        created_by: adminId,
        created_at: clock.now(),
        job_id: exportId,
        state: "ready",
        file,
        row_count: 0,
        student_count: 0,
        suppressed_count: 0,
        is_sample: false,
      })
      .execute(),
  );
  return {
    listPredictionModels: {},
    trainModel: { model },
    approveVersion: { versionId: exportId },
    rejectVersion: { versionId: exportId },
    rollBackModel: { model },
    listDeliveries: {},
    exportFeatures: { model, kind: "research", purpose: "A study" },
    listFeatureExports: {},
    downloadFeatures: { exportId },
  };
}
