/**
 * Small disks that can be filled up without harm to the machine. They are file systems in memory, in a mount namespace
 * for the nemesis and its nodes. It outlives every node and ends with the nemesis.
 */
import { execFile, spawnSync } from "node:child_process";
import fs from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

/** Space for two large files, in addition to what a node keeps free. */
const smallDiskBytes = 1_536 * 1024 ** 2;
const ballastName = "ballast";
const fillFailuresMax = 20;
const markName = "LYCEUM_NEMESIS_MOUNTS";

/** Whether this process has its own mounts, because `commandWithMounts` started it. */
export const hasOwnMounts = process.env[markName] === "1";

/**
 * The words to put before a command to give it its own mount namespace. Null, with a reason, if this machine does not
 * allow it.
 */
export function commandWithMounts(): { readonly words: readonly string[] | null; readonly reason: string } {
  const words = ["unshare", "--user", "--map-root-user", "--mount", "env", `${markName}=1`];
  const [program = "", ...rest] = words;
  const tried = spawnSync(program, [...rest, "true"], { encoding: "utf8" });
  if (tried.status === 0) return { words, reason: "" };
  return { words: null, reason: (tried.error?.message ?? tried.stderr).trim() };
}

/** Mounts a small disk at `folder`. */
export function mountSmallDisk(folder: string): void {
  fs.mkdirSync(folder, { recursive: true });
  const { status, stderr } = spawnSync(
    "mount",
    ["-t", "tmpfs", "-o", `size=${smallDiskBytes}`, "none", folder],
    { encoding: "utf8" },
  );
  if (status !== 0) throw new Error(`a small disk cannot be mounted: ${stderr}`);
}

export function unmount(folder: string): void {
  spawnSync("umount", ["--lazy", folder]);
}

/** Takes all space of the disk except `bytesLeft`. The returned function frees it. */
export async function fillDisk(disk: string, bytesLeft: number): Promise<() => void> {
  const file = join(disk, ballastName);
  // If a node writes in the meantime, the ballast doesn't fit, and tmpfs gives all of it back. Then it grows in halves.
  for (let filled = 0, failures = 0; ;) {
    const { bavail, bsize } = fs.statfsSync(disk);
    const missing = bavail * bsize - bytesLeft;
    if (missing <= 0) return () => fs.rmSync(file, { force: true });
    const bytes = Math.ceil(missing / (failures === 0 ? 1 : 2) / bsize) * bsize;
    try {
      // A separate program does this, because this process must keep forwarding the nodes' bytes.
      await promisify(execFile)("fallocate", ["--length", String(filled + bytes), file]);
      filled += bytes;
    } catch (error) {
      if (++failures === fillFailuresMax) throw error;
    }
  }
}
