/** Carries answers from one process to another, where errors have to be values. */
import { EventEmitter, on } from "node:events";
import { type ChatChunk, type FailureKind, ModelFailure } from "./port.ts";

export type Relayed =
  ChatChunk | { readonly type: "failure"; readonly kind: FailureKind; readonly detail: string };

/** The sender's side: the chunks, and a failure as the last of them. */
export async function* relayed(chunks: AsyncIterable<ChatChunk>): AsyncGenerator<Relayed, void> {
  try {
    yield* chunks;
  } catch (error) {
    if (!(error instanceof ModelFailure)) throw error;
    yield { type: "failure", kind: error.kind, detail: error.detail };
  }
}

/** The receiver's side: sorts incoming chunks by their call. */
export class Inbox {
  readonly #calls = new EventEmitter().setMaxListeners(0);
  #lastId = 0;

  /** Starts a call with a new id, and yields what is delivered for it. */
  async *receive(start: (id: number) => void, signal: AbortSignal): AsyncGenerator<ChatChunk, void> {
    const id = ++this.#lastId;
    const chunks = on(this.#calls, String(id), { signal }) as AsyncIterable<[Relayed]>;
    start(id);
    for await (const [chunk] of chunks) {
      if (chunk.type === "failure") throw new ModelFailure(chunk.kind, chunk.detail);
      yield chunk;
      if (chunk.type === "end") return;
    }
  }

  deliver(id: number, chunk: Relayed): void {
    this.#calls.emit(String(id), chunk);
  }

  /** Ends all open calls, because the sender is gone. */
  failAll(failure: ModelFailure): void {
    if (this.#calls.listenerCount("error") > 0) this.#calls.emit("error", failure);
  }
}
