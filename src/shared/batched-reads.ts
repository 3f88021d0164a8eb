/** Where clients send several reads as one request. */
export const batchPath = "/api/v1/reads";

/** The most reads in one batch. No page needs this many when it opens. */
export const readsPerBatchMax = 20;
