/** Two processes each check the laws of fairness on `count` stories. See `test/all-slices/fairness/README.md`. */
import type { ProofOptions } from "./run.ts";
import { playSeeds } from "./test-files/play-seeds.ts";

export const prove = (options: ProofOptions) => playSeeds("fairness", options);
