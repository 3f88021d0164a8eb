/** Runs a folder's `run.ts` in two processes, each for `count` seeds. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { ProofOptions } from "../run.ts";

export async function playSeeds(folder: string, { count, seed, print }: ProofOptions): Promise<void> {
  const script = join(import.meta.dirname, "../../all-slices", folder, "run.ts");
  const statuses = await Promise.all(
    [seed, seed + count].map(async (first) => {
      const child = spawn(process.execPath, [script, `${first}`, `${first + count - 1}`], {
        stdio: ["ignore", "pipe", "inherit"],
      });
      createInterface(child.stdout).on("line", print);
      const [status] = await once(child, "close");
      return status;
    }),
  );
  assert.deepEqual(statuses, [0, 0], "Some seeds failed. They are above.");
}
