/**
 * A disk that is really full. The store runs on a small file system in memory, mounted for its process alone. Ballast
 * fills it to different levels, so that the log, a COMMIT, a checkpoint or a snapshot runs out of space. Commands must
 * be refused as unavailable, no answered one may be lost, and the store must recover on its own once the ballast is
 * gone.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs from "node:fs";
import os from "node:os";
import { join } from "node:path";
import { requireMounts } from "./needs.ts";
import type { ProofOptions } from "./run.ts";

/** The size of the small disk. The store's own files need about a tenth of it. */
const diskBytes = 24 << 20;

export async function prove(options: ProofOptions): Promise<void> {
  requireMounts();
  const parent = fs.mkdtempSync(join(os.tmpdir(), "lyceum-prove-full-"));
  try {
    const script = 'mount -t tmpfs -o size="$1" none "$2" && shift 2 && exec "$@"';
    const command = [process.execPath, join(import.meta.dirname, "store/small-disk.ts"), parent];
    const child = spawn(
      "unshare",
      [
        "--user",
        "--map-root-user",
        "--mount",
        "sh",
        "-c",
        script,
        "sh",
        String(diskBytes),
        parent,
        ...command,
        String(options.count),
        String(options.seed),
      ],
      { stdio: ["ignore", "pipe", "pipe"] },
    );
    let output = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
    let complaints = "";
    child.stderr.setEncoding("utf8").on("data", (text: string) => {
      complaints += text;
    });
    const [code] = (await once(child, "close")) as [number | null];
    assert.equal(code, 0, complaints + output);
    for (const line of output.trim().split("\n")) options.print(line);
  } finally {
    fs.rmSync(parent, { recursive: true, force: true });
  }
}
