/**
 * Real nodes under real faults: `npm run nemesis` on three nodes, and in the full proof on five and on PostgreSQL. Nothing
 * acknowledged may be lost, duplicated or stale. Tests show that the checker finds such errors
 * (nemesis/checker.test.ts). Needs Linux with user namespaces.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { requireMounts } from "./needs.ts";
import type { ProofOptions } from "./run.ts";

/** 500 are half an hour on each size. The sample's 8 are half a minute on three nodes. */
const countPerMinute = 16;
const sampleCountMax = 8;

export async function prove(options: ProofOptions): Promise<void> {
  requireMounts();
  const { count, seed, print } = options;
  const isSample = count <= sampleCountMax;
  const words = [
    ...["--minutes", String(count / countPerMinute), "--nodes", isSample ? "3" : "3,5"],
    ...["--seed", String(seed), "--upload-mb", isSample ? "0" : "200"],
  ];
  await runNemesis(words, print);
  if (!isSample) await runNemesis([...words, "--postgres", "--nodes", "3"], print);
}

async function runNemesis(words: readonly string[], print: ProofOptions["print"]): Promise<void> {
  const program = join(import.meta.dirname, "../../nemesis/run.ts");
  const child = spawn(process.execPath, [program, ...words], { stdio: ["ignore", "pipe", "inherit"] });
  createInterface(child.stdout).on("line", (line) => print(line.trim()));
  const [status] = (await once(child, "close")) as [number | null];
  assert.equal(status, 0, "nothing is lost, doubled or stale");
}
