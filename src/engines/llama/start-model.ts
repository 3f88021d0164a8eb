/** Starts a program that uses `serve-model.ts`, and explains to an admin why it failed. */
import { availableParallelism } from "node:os";
import type { Clock } from "#base/clock.ts";
import { type Crash, startModelProcess } from "./start-process.ts";

/** What the process sends instead of an answer. */
export interface Failure {
  readonly failed: "runtime" | "model";
  readonly reason: string;
}

export interface StartedModel<Call, Answer> {
  readonly processId: number | null;
  /** One call at a time. */
  call(call: Call): Promise<Answer | Crash>;
  end(): Promise<void>;
}

/** Enough to load a large model from a slow disk. */
const callMsMax = 60_000;

export function startModel<Call extends object, Answer extends object>(
  program: URL,
  { path, tokensMax }: { readonly path: string; readonly tokensMax: number },
  options: { readonly threads?: number | null; readonly clock: Clock },
): StartedModel<Call, Answer> {
  type Outcome = Answer | Crash;
  const { clock } = options;
  const threads = options.threads ?? Math.max(1, Math.min(4, Math.floor(availableParallelism() / 2)));
  const { child, ended, end } = startModelProcess(program, [path, String(threads), String(tokensMax)]);
  let last: Outcome | null = null;
  let settle = (_outcome: Outcome) => {};
  void ended.then((crash) => {
    last = crash;
    settle(crash);
  });
  child.on("message", (answer: Answer | Failure) =>
    settle("failed" in answer ? { problem: problemOf(answer, path), isCrash: false } : answer),
  );

  return {
    processId: child.pid ?? null,
    async call(call) {
      if (last !== null) return last;
      // The child process only keeps this process alive while a call is waiting for it.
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

function problemOf({ failed, reason }: Failure, path: string): string {
  const detail = reason.split("\n")[0]?.slice(0, 200);
  return failed === "runtime"
    ? `The program that runs the model doesn't work on this system or processor (${detail}). Run npm ci on this machine.`
    : `${path} isn't a working model of this kind in GGUF format (${detail}). Choose another model.`;
}
