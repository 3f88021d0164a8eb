/** What other slices may use from models. */
import { beginCall } from "./calls/begin-call.ts";
import { settleCall } from "./calls/settle-call.ts";

export { modelToTry } from "./calls/model-to-try.ts";
export { modelsFor, modelsForJob, namesAround } from "./calls/models-for.ts";
export { Redactor } from "./calls/redactor.ts";
export { transcriberForJob, transcriptionOffer } from "./calls/transcriber.ts";
export { chosenReranker } from "./files/files.ts";
export { managesModels } from "./policy.ts";
export { refusingIn } from "./rules/purposes.ts";
export { readsNewPages } from "./rules/rules.ts";
export { type NoModelReason, noModelReasonField } from "./schema.ts";
export { chosenEmbedding } from "./servers/embedding.ts";
export { usageOfPages } from "./servers/prices.ts";
export { seesPictures } from "./trials/results.ts";
export { modelTrial, runTrial } from "./trials/trial.ts";

/** A stream that calls `modelsFor` lists these in its `commands`. */
export const modelCommands = [beginCall, settleCall] as const;

export { defaultModelOf, jobOffer, modelOffer, offerNeedsConsent } from "./calls/model-offer.ts";
