/** How many processes a node runs if its settings don't say. */
import { availableParallelism, totalmem } from "node:os";

const processesMax = 8;
const bytesPerProcess = 2 * 1024 ** 3;

/**
 * One process for every two cores and 2 GiB of memory. The remaining capacity is for password hashing, documents, search and long
 * reads.
 */
export function defaultProcessCount(
  cores = availableParallelism(),
  memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY),
): number {
  return Math.max(1, Math.floor(Math.min(cores / 2, memoryBytes / bytesPerProcess, processesMax)));
}
