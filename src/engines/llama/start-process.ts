/** Each GGUF model runs in its own process, where a crash does no harm and all its memory can be given back. */
import { type StartedProcess, startProcess } from "#base/workers/process.ts";

export interface Crash {
  /** What happened and what to do, for an admin. */
  readonly problem: string;
  /** Whether another try may work. */
  readonly isCrash: boolean;
}

export interface ModelProcess extends Omit<StartedProcess, "ended"> {
  readonly ended: Promise<Crash>;
}

/** Starts a program that uses `runtime.ts`. */
export function startModelProcess(program: URL, args: readonly string[]): ModelProcess {
  const started = startProcess(program, {
    args,
    flags: ["--max-semi-space-size=2"],
    serialization: "advanced",
    // The node's environment contains secrets.
    env: { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
  });
  started.child.channel?.unref();
  return { ...started, ended: started.ended.then(crashOf) };
}

/** How a process ends after an illegal CPU instruction: with the signal on Linux and macOS, and with the exit code on Windows. */
const illegalInstruction = ["SIGILL", `exit code ${0xc000001d}`];

function crashOf(cause: string): Crash {
  if (illegalInstruction.includes(cause))
    return {
      problem:
        "This processor doesn't have the instructions that the model needs. In a virtual machine, set the CPU type to host.",
      isCrash: false,
    };
  return { problem: `The model keeps stopping (${cause}). Check the server's free memory.`, isCrash: true };
}
