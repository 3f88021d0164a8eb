/** The adapter for a chat model in a GGUF file. Its process starts with the first call and ends when it's idle. */
import { availableParallelism } from "node:os";
import type { Clock } from "#base/clock.ts";
import { startProcess } from "../../llama/start-process.ts";
import { type Complete, ModelFailure } from "../port.ts";
import { Inbox } from "../relay.ts";
import type { ChatAnswer, ChatCall } from "./chat-process.ts";

export const idleMs = 900_000;

/** Nothing is read or started before the first call. */
export function ggufAdapter(
  path: string,
  clock: Clock,
): { readonly complete: Complete; close(): Promise<void> } {
  // The other half is for the school itself.
  const threads = Math.max(1, Math.floor(availableParallelism() / 2));
  let running: ReturnType<typeof start> | null = null;
  let cancelEnd = () => {};

  function start() {
    const { child, ended, end } = startProcess(new URL("./chat-process.ts", import.meta.url), [
      path,
      String(threads),
    ]);
    const inbox = new Inbox();
    let isResponsive = true;
    const endWhenIdle = () => {
      cancelEnd();
      cancelEnd = clock.after(idleMs, () => void close());
    };
    child.on("message", ({ id, piece }: ChatAnswer) => {
      endWhenIdle();
      isResponsive = true;
      inbox.deliver(id, piece);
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
    return { inbox, end, send };
  }

  async function close(): Promise<void> {
    const ending = running;
    running = null;
    cancelEnd();
    await ending?.end();
  }

  return {
    async *complete(completion, signal) {
      running ??= start();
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
    close,
  };
}
