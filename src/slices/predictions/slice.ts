/** Everything that belongs to the predictions slice. */

import type { Slice } from "#kernel/declare/slice.ts";
import { consentPurpose } from "#slices/consent/api.ts";
import { cleanUp } from "./clean-up.ts";
import { listDeliveries } from "./deliveries/list-deliveries.ts";
import { streamEvents } from "./deliveries/stream-events.ts";
import { trackRuns } from "./deliveries/track-runs.ts";
import { onAccountEnded, research } from "./exports/consent.ts";
import { downloadFeatures } from "./exports/download-features.ts";
import { exportFeatures } from "./exports/export-features.ts";
import { exportJob } from "./exports/export-job.ts";
import { listFeatureExports } from "./exports/list-feature-exports.ts";
import { migrations } from "./migrations.ts";
import { approveVersion } from "./registry/approve-version.ts";
import { listPredictionModels } from "./registry/list-prediction-models.ts";
import { rejectVersion } from "./registry/reject-version.ts";
import { rollBackModel } from "./registry/roll-back-model.ts";
import { predictionsTables } from "./tables.ts";
import { checkDaily, checkJob } from "./training/check-job.ts";
import { trainModel } from "./training/train-model.ts";

export const predictionsSlice = {
  name: "predictions",
  grpcService: "PredictionsService",
  uses: ["identity", "consent"],
  summary: "The models that forecast learning: their training, versions and quality, and data for research.",
  operations: [
    listPredictionModels,
    trainModel,
    approveVersion,
    rejectVersion,
    rollBackModel,
    listDeliveries,
    exportFeatures,
    listFeatureExports,
    downloadFeatures,
  ],
  staysOpen: [{ reason: "Consent to research, which applies to all courses." }],
  migrations,
  withinSections: [{ reason: "Their own consent." }],
  tables: predictionsTables,
  jobs: [checkJob, exportJob],
  schedules: [checkDaily, streamEvents, trackRuns, cleanUp],
  subscribers: [onAccountEnded],
  contributes: [consentPurpose(research)],
} as const satisfies Slice;
