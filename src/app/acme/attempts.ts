/**
 * What has gone wrong since the last certificate. It's saved in the data folder, so that a server that restarts again and
 * again stays within the authority's limits, and so that `doctor` and the admin's home page can show it.
 */
import { mkdir, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { saveSecret } from "#engines/peer/trust/credentials-folder.ts";
import type { Upkeep } from "#kernel/cluster/upkeep.ts";
import type { Config } from "../settings/config.ts";
import { certificatePathsOf } from "../settings/data-paths.ts";

/** There is no new certificate. The message says why, and what to do. */
export class CertificateUnavailable extends Error {
  override readonly name = "CertificateUnavailable";
}

const Attempts = z.object({
  /** The time of the first attempt. */
  since: z.number(),
  /** Why the last one failed. Null while the first is under way. */
  problem: z.string().nullable(),
  /** How many attempts got as far as ordering a certificate. `orderedAt` is the time of the last order. */
  orders: z.int(),
  orderedAt: z.number(),
});
type Attempts = z.output<typeof Attempts>;

/** Let's Encrypt allows five failed checks of a name in an hour. With these pauses, there are at most four. */
const pausesMinutes = [0, 1, 5, 20, 60];
const pauseMinutesMax = 360;

/** When the authority may get the next order. */
export function nextOrderAt({ orders, orderedAt }: Attempts, now: number): number {
  // A last order in the future means that the clock was wrong at the time, perhaps by years, so don't wait for it.
  if (orderedAt > now) return now;
  return orderedAt + (pausesMinutes[orders] ?? pauseMinutesMax) * minuteMs;
}

/** Null if nothing has gone wrong, or the file can't be read. */
export async function readAttempts(file: string): Promise<Attempts | null> {
  try {
    return Attempts.parse(JSON.parse(await readFile(file, "utf8")));
  } catch {
    return null;
  }
}

/** Why the last attempt for the setting `domain` failed. Null if it didn't. */
export async function renewalFailureOf(config: Config): ReturnType<Upkeep["renewalFailure"]> {
  const attempts = config.domain === null ? null : await readAttempts(certificatePathsOf(config).attempts);
  return attempts?.problem ? { problem: attempts.problem, since: attempts.since } : null;
}

/** Replaces a file in one step. Only its owner can read it. */
export async function savePrivately(file: string, text: string): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  await saveSecret(file, text);
}
