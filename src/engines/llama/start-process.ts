/** Each GGUF model runs in its own process, where a crash does no harm and all its memory can be given back. */
import { type ChildProcess, fork } from "node:child_process";

export interface Crash {
  /** What happened and what to do, for an admin. */
  readonly problem: string;
  /** Whether another try may work. */
  readonly isCrash: boolean;
}

export interface ModelProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<Crash>;
  end(): Promise<void>;
}

/** Starts a program that uses `runtime.ts`. */
export function startProcess(program: URL, args: readonly string[]): ModelProcess {
  const child = fork(program, args, {
    stdio: ["ignore", "ignore", "ignore", "ipc"],
    serialization: "advanced",
    // The node's environment contains secrets.
    env: { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
    execArgv: ["--max-semi-space-size=2"],
  });
  child.channel?.unref();
  const ended = new Promise<string>((resolve) => {
    child.on("exit", (code, signal) => resolve(signal ?? `exit code ${code}`));
    child.on("error", ({ message }) => resolve(message));
  }).then(crashOf);
  return {
    child,
    ended,
    async end() {
      child.ref();
      child.kill("SIGKILL");
      await ended;
    },
  };
}

/** On Linux and macOS, and on Windows. */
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
