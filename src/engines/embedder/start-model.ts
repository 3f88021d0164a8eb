/** Starts the model's process, and explains to an admin why it failed. */
import type { Clock } from "#base/clock.ts";
import { type Crash, startModelProcess } from "../llama/start-process.ts";
import type { ModelAnswer, ModelCall } from "./model-process.ts";
import type { ModelFile } from "./source.ts";

export type Outcome = Exclude<ModelAnswer, { readonly failed: string }> | Crash;

export interface RunningModel {
  readonly processId: number | null;
  /** One call at a time. */
  call(call: ModelCall): Promise<Outcome>;
  end(): Promise<void>;
}

/** Enough to load a large model from a slow disk. */
const callMsMax = 60_000;
const program = new URL("./model-process.ts", import.meta.url);

export function startModel(
  { path, tokensMax }: ModelFile,
  { threads, clock }: { readonly threads: number; readonly clock: Clock },
): RunningModel {
  const { child, ended, end } = startModelProcess(program, [path, String(threads), String(tokensMax)]);
  let last: Outcome | null = null;
  let settle = (_outcome: Outcome) => {};
  void ended.then((crash) => {
    last = crash;
    settle(crash);
  });
  child.on("message", (answer: ModelAnswer) =>
    settle("failed" in answer ? { problem: problemOf(answer, path), isCrash: false } : answer),
  );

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
    end,
  };
}

function problemOf(
  { failed, reason }: Extract<ModelAnswer, { readonly failed: string }>,
  path: string,
): string {
  const detail = reason.split("\n")[0]?.slice(0, 200);
  return failed === "runtime"
    ? `The program that runs the model doesn't work on this system or processor (${detail}). Run npm ci on this machine.`
    : `${path} isn't a working embedding model in GGUF format (${detail}). Choose another model.`;
}
