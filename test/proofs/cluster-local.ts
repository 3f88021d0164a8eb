/** `npm run cluster` as people use it: interrupted, started, a node killed, stopped and started again. */
import type { ProofOptions } from "./run.ts";
import { runTestFile } from "./test-files/run-test-file.ts";

/** `web/test/cluster.test.ts` starts the same cluster and kills a node. */
export const hasSample = false;

export async function prove({ print }: ProofOptions): Promise<void> {
  print(`npm run cluster: ${await runTestFile("test/proofs/test-files/local-cluster.ts")}`);
}
