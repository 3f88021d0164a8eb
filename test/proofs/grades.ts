/**
 * Two processes each play `count` simulated terms, and compare every grade with a calculation that was written from the guides.
 * See `test/all-slices/grade-simulator/README.md`.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { ProofOptions } from "./run.ts";

const simulator = join(import.meta.dirname, "../all-slices/grade-simulator/run.ts");

export async function prove({ count, seed, print }: ProofOptions): Promise<void> {
  const statuses = await Promise.all(
    [seed, seed + count].map(async (first) => {
      const child = spawn(process.execPath, [simulator, `${first}`, `${first + count - 1}`], {
        stdio: ["ignore", "pipe", "inherit"],
      });
      createInterface(child.stdout).on("line", print);
      const [status] = await once(child, "close");
      return status;
    }),
  );
  assert.deepEqual(statuses, [0, 0], "Some grades disagree. Their seeds and stories are above.");
}
