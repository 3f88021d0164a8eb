/** What a proof needs from its machine. Without it, the proof is reported as "can't run", and never as passed. */
import { commandWithMounts } from "../../nemesis/disks.ts";

/** The message says what is missing, and how to get it. */
export class CannotRun extends Error {
  override readonly name = "CannotRun";
}

/** For proofs that fill up a small disk of their own. */
export function requireMounts(): void {
  const { words, reason } = commandWithMounts();
  if (words === null) throw new CannotRun(`It needs Linux with user namespaces: ${reason}`);
}
