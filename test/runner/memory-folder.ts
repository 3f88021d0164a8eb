/** Fast tests create and sync thousands of small files. In memory, that costs much less than on a disk. */
import { chmodSync, existsSync, mkdtempSync, rmSync, statfsSync } from "node:fs";

const sharedMemory = "/dev/shm";
/** Containers usually have 64 MB, which the tests would fill. */
const freeBytesMin = 4e9;

/** Gives the processes that this one starts a temporary folder in memory, if Linux has room for one and no other is set. */
export function keepTemporaryFilesInMemory(): void {
  if (process.env.TMPDIR !== undefined || !existsSync(sharedMemory)) return;
  const { bavail, bsize } = statfsSync(sharedMemory);
  if (bavail * bsize < freeBytesMin) return;
  const folder = mkdtempSync(`${sharedMemory}/lyceum-tests-`);
  // Like /tmp, because PostgreSQL runs as another user if the tests run as root.
  chmodSync(folder, 0o1777);
  process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
  process.env.TMPDIR = folder;
}
