/** Runs docker, kubectl and helm without blocking, because load keeps running in the meantime. */
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { findPrograms, type ProgramName } from "#app/fleet/local/programs.ts";

export const projectFolder = join(import.meta.dirname, "../../../..");

/** Resolves with standard output, then standard error. Rejects with both in the message if the program fails. */
export type Command = (...words: string[]) => Promise<string>;

/** `program` with these first arguments, in the project's folder. */
export function command(
  program: ProgramName,
  first: readonly string[] = [],
  environment: NodeJS.ProcessEnv = {},
): Command {
  const path = findPrograms([program])[program];
  const options = { cwd: projectFolder, env: { ...process.env, ...environment }, maxBuffer: 64 * 1024 ** 2 };
  return async (...words) => {
    const { stdout, stderr } = await promisify(execFile)(path, [...first, ...words], options);
    return `${stdout}${stderr}`.trim();
  };
}

/** The image in `PROOF_IMAGE`, or one that is built now. */
export async function imageToProve(): Promise<string> {
  if (process.env.PROOF_IMAGE) return process.env.PROOF_IMAGE;
  const image = "localhost/lyceum:proof";
  await command("docker")("build", "--tag", image, ".");
  return image;
}

/** How long `work` took, such as "2.5 s". */
export async function duration(work: () => Promise<unknown>): Promise<string> {
  const began = performance.now();
  await work();
  return `${((performance.now() - began) / 1_000).toFixed(1)} s`;
}
