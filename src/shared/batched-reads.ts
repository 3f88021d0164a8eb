/** Where clients send several reads as one request. */
export const batchPath = "/api/v1/reads";

/** More than any page starts with. */
export const readsPerBatchMax = 20;
