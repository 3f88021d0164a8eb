/** What a proof needs from its machine. Without it, the proof is reported as "can't run", and never as passed. */
import { MissingPrograms } from "#app/fleet/local/programs.ts";
import { commandWithMounts } from "../../nemesis/disks.ts";

/** The message says what is missing, and how to get it. */
export class CannotRun extends Error {
  override readonly name = "CannotRun";
}

/** Whether the machine is to blame for this error, and not Lyceum. */
export const isUnmetNeed = (error: unknown): error is Error =>
  error instanceof CannotRun || error instanceof MissingPrograms;

/** For proofs that fill up a small disk of their own. */
export function requireMounts(): void {
  const { words, reason } = commandWithMounts();
  if (words === null) throw new CannotRun(`It needs Linux with user namespaces: ${reason}`);
}
