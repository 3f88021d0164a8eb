/**
 * Two processes each play `count` simulated terms, and compare every grade with a calculation that was written from the guides.
 * See `test/all-slices/grade-simulator/README.md`.
 */
import type { ProofOptions } from "./run.ts";
import { playSeeds } from "./test-files/play-seeds.ts";

export const prove = (options: ProofOptions) => playSeeds("grade-simulator", options);
