/** The adapter for a chat model in a GGUF file. Its process starts with the first call and ends when it's idle. */
import { availableParallelism } from "node:os";
import { isDeepStrictEqual } from "node:util";
import type { Clock } from "#base/clock.ts";
import { startModelProcess } from "../../llama/start-process.ts";
import { type Complete, ModelFailure } from "../port.ts";
import { Inbox } from "../relay.ts";
import type { ChatAnswer, ChatCall } from "./chat-process.ts";

export const idleMs = 900_000;

export interface GgufPaths {
  readonly model: string;
  /** A LoRA adapter for that model. */
  readonly adapter: string | null;
}

export interface GgufRunner {
  /** A call with other paths replaces the running model, so calls must not overlap. */
  adapter(paths: GgufPaths): Complete;
  /** Frees the memory if the running model uses this file. */
  unload(path: string): void;
  close(): Promise<void>;
}

/** Nothing is read or started before the first call. */
export function ggufRunner(clock: Clock): GgufRunner {
  // The model gets half of the cores. The other half is for the school itself.
  const threads = Math.max(1, Math.floor(availableParallelism() / 2));
  let running: ReturnType<typeof start> | null = null;
  let cancelEnd = () => {};

  function start(paths: GgufPaths) {
    const args = [paths.model, String(threads), paths.adapter ?? ""];
    const { child, ended, end } = startModelProcess(new URL("./chat-process.ts", import.meta.url), args);
    const inbox = new Inbox();
    let isResponsive = true;
    const endWhenIdle = () => {
      cancelEnd();
      cancelEnd = clock.after(idleMs, () => void close());
    };
    child.on("message", ({ id, chunk }: ChatAnswer) => {
      endWhenIdle();
      isResponsive = true;
      inbox.deliver(id, chunk);
    });
    void ended.then(({ problem }) => {
      if (running?.inbox === inbox) running = null;
      inbox.failAll(new ModelFailure("down", problem));
    });
    function send(call: ChatCall): void {
      // If sending fails, `ended` follows.
      if (child.connected) child.send(call, () => {});
      if (call.completion === null) return;
      // New calls don't keep a process that hangs from being replaced.
      if (isResponsive) endWhenIdle();
      isResponsive = false;
    }
    return { paths, inbox, end, send };
  }

  async function close(): Promise<void> {
    const ending = running;
    running = null;
    cancelEnd();
    await ending?.end();
  }

  return {
    adapter: (paths) =>
      async function* (completion, signal) {
        if (running !== null && !isDeepStrictEqual(running.paths, paths)) await close();
        running ??= start(paths);
        const { inbox, send } = running;
        let stop = () => {};
        try {
          yield* inbox.receive((id) => {
            send({ id, completion });
            stop = () => send({ id, completion: null });
          }, signal);
        } finally {
          stop();
        }
      },
    unload(path) {
      if (running?.paths.model === path || running?.paths.adapter === path) void close();
    },
    close,
  };
}
