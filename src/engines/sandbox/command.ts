/** Runs an engine's command line tool, with limits on its time and output. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { Unavailable } from "../errors.ts";
import { type Execution, outputBytesMax } from "./port.ts";

export interface CommandOptions {
  readonly stdin?: string | Uint8Array;
  readonly seconds?: number;
  readonly bytesMax?: number;
  /** Keeps the end of a longer output, instead of stopping the command. For logs. */
  readonly keepsEnd?: boolean;
  readonly signal?: AbortSignal;
}

/** Debugging output on standard error shouldn't fail a right program, so only a flood stops it. */
const errorBytesMax = 16 * 1024 * 1024;

/** Collects what a command prints. Of a long standard error it keeps the end, which says what went wrong. */
export function collectOutput({ bytesMax = outputBytesMax, keepsEnd = false }: CommandOptions) {
  const kept = { stdout: Buffer.alloc(0), stderr: Buffer.alloc(0) };
  const room = { stdout: bytesMax, stderr: errorBytesMax };
  return {
    /** Returns false if the command has printed too much, and must be stopped. */
    add(stream: "stdout" | "stderr", chunk: Buffer): boolean {
      const all = Buffer.concat([kept[stream], chunk]);
      kept[stream] = keepsEnd || stream === "stderr" ? all.subarray(-bytesMax) : all.subarray(0, bytesMax);
      room[stream] -= chunk.length;
      return keepsEnd || room[stream] >= 0;
    },
    texts: () => ({ stdout: String(kept.stdout), stderr: String(kept.stderr) }),
  };
}

/** Throws `Unavailable` if the tool isn't installed. The tool passes none of our environment on to a container. */
export async function runCommand(
  [tool = "", ...args]: readonly string[],
  options: CommandOptions = {},
): Promise<Execution> {
  const { stdin = "", seconds = 120, signal } = options;
  const child = spawn(tool, args, { killSignal: "SIGKILL", ...(signal && { signal }) });
  let ending: Execution["ending"] = "exited";
  function stop(because: Execution["ending"]): void {
    if (ending === "exited") ending = because;
    child.kill("SIGKILL");
    // The tool's own children can keep its pipes open.
    child.stdout.destroy();
    child.stderr.destroy();
  }
  const output = collectOutput(options);
  for (const name of ["stdout", "stderr"] as const)
    child[name].on("data", (chunk: Buffer) => output.add(name, chunk) || stop("output"));
  // A program doesn't have to read its input.
  child.stdin.on("error", () => {}).end(stdin);
  const timer = setTimeout(() => stop("time"), 1_000 * seconds);
  try {
    const [status] = await once(child, "close");
    return { ending, status: status ?? 137, ...output.texts() };
  } catch (cause) {
    signal?.throwIfAborted();
    throw new Unavailable(`${tool} isn't installed.`, { cause });
  } finally {
    clearTimeout(timer);
  }
}

export const hasSucceeded = ({ ending, status }: Execution) => ending === "exited" && status === 0;

/** For the engine's own steps, whose failure is never the student's. Returns the output. */
export function requireSuccess(execution: Execution): string {
  if (hasSucceeded(execution)) return execution.stdout;
  throw new Unavailable(
    `The container engine failed: ${execution.stderr.trim().slice(-300) || execution.ending}`,
  );
}
