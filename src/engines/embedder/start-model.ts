/** Starts the model's process, and explains to an admin why it failed. */
import { fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { Clock } from "#base/clock.ts";
import type { ModelFile } from "./built-in.ts";
import type { ModelAnswer, ModelCall } from "./model-process.ts";

/** `isCrash`: another try may work. */
export type Outcome =
  | Exclude<ModelAnswer, { readonly failed: string }>
  | { readonly problem: string; readonly isCrash: boolean };

export interface RunningModel {
  readonly processId: number | null;
  /** One call at a time. */
  call(call: ModelCall): Promise<Outcome>;
  end(): Promise<void>;
}

/** Enough to load a large model from a slow disk. */
const callMsMax = 60_000;
const program = fileURLToPath(import.meta.resolve("./model-process.ts"));

export function startModel(
  { path, tokensMax }: ModelFile,
  { threads, clock }: { readonly threads: number; readonly clock: Clock },
): RunningModel {
  const child = fork(program, [path, String(threads), String(tokensMax)], {
    stdio: ["ignore", "ignore", "ignore", "ipc"],
    serialization: "advanced",
    // The node's environment contains secrets.
    env: { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
    execArgv: ["--max-semi-space-size=2"],
  });
  const ended = Promise.withResolvers<void>();
  let last: Outcome | null = null;
  let settle = (_outcome: Outcome) => {};
  const onEnd = (cause: string) => {
    last ??= crashOf(cause);
    settle(last);
    ended.resolve();
  };
  child.on("exit", (code, signal) => onEnd(signal ?? `exit code ${code}`));
  child.on("error", ({ message }) => onEnd(message));
  child.on("message", (answer: ModelAnswer) =>
    settle("failed" in answer ? { problem: problemOf(answer, path), isCrash: false } : answer),
  );
  child.channel?.unref();

  return {
    processId: child.pid ?? null,
    async call(call) {
      if (last !== null) return last;
      // Only keeps its parent running while someone waits.
      child.ref();
      const cancel = clock.after(callMsMax, () =>
        settle({ problem: "The model didn't answer for a minute. Check the server's load.", isCrash: false }),
      );
      const outcome = await new Promise<Outcome>((resolve) => {
        settle = resolve;
        // If this fails, "exit" or "error" follows.
        if (child.connected) child.send(call, () => {});
      });
      cancel();
      if (!child.killed) child.unref();
      return outcome;
    },
    end() {
      child.ref();
      child.kill("SIGKILL");
      return ended.promise;
    },
  };
}

/** On Linux and macOS, and on Windows. */
const illegalInstruction = ["SIGILL", `exit code ${0xc000001d}`];

function crashOf(cause: string): Outcome {
  if (illegalInstruction.includes(cause))
    return {
      problem:
        "This processor doesn't have the instructions that the model needs. In a virtual machine, set the CPU type to host.",
      isCrash: false,
    };
  return { problem: `The model keeps stopping (${cause}). Check the server's free memory.`, isCrash: true };
}

function problemOf(
  { failed, reason }: Extract<ModelAnswer, { readonly failed: string }>,
  path: string,
): string {
  const detail = reason.split("\n")[0]?.slice(0, 200);
  return failed === "runtime"
    ? `The program that runs the model doesn't work on this system or processor (${detail}). Run npm ci on this machine.`
    : `${path} isn't a working embedding model in GGUF format (${detail}). Check the setting embedding-model.`;
}
