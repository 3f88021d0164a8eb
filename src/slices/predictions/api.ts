/** What other slices and the composition root may use from predictions. Everything else in this folder is private. */
export { modelActivated } from "./events.ts";
export { stopExports } from "./exports/consent.ts";
export { predictionMetrics } from "./metrics.ts";
export { activeVersion } from "./registry/active-version.ts";
export { dotProduct, fitLogisticRegression, logit, sigmoid } from "./statistics/logistic-regression.ts";
export { auc, calibration, logLoss } from "./statistics/scores.ts";
export {
  type Example,
  type ExampleSource,
  type ModelInput,
  type TrainableModel,
  trainableModel,
  trainingOptOuts,
} from "./trainable-model.ts";
