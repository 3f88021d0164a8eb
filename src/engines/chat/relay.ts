/** Carries answers from one process to another, where errors have to be values. */
import { EventEmitter, on } from "node:events";
import { type ChatPiece, type FailureKind, ModelFailure } from "./port.ts";

export type Relayed =
  | ChatPiece
  | { readonly type: "failure"; readonly kind: FailureKind; readonly detail: string };

/** The sender's side: the pieces, and a failure as the last of them. */
export async function* relayed(pieces: AsyncIterable<ChatPiece>): AsyncGenerator<Relayed, void> {
  try {
    yield* pieces;
  } catch (error) {
    if (!(error instanceof ModelFailure)) throw error;
    yield { type: "failure", kind: error.kind, detail: error.detail };
  }
}

/** The receiver's side: sorts incoming pieces by their call. */
export class Inbox {
  readonly #calls = new EventEmitter().setMaxListeners(0);
  #lastId = 0;

  /** Starts a call with a new id, and yields what is delivered for it. */
  async *receive(start: (id: number) => void, signal: AbortSignal): AsyncGenerator<ChatPiece, void> {
    const id = ++this.#lastId;
    const pieces = on(this.#calls, String(id), { signal }) as AsyncIterable<[Relayed]>;
    start(id);
    for await (const [piece] of pieces) {
      if (piece.type === "failure") throw new ModelFailure(piece.kind, piece.detail);
      yield piece;
      if (piece.type === "end") return;
    }
  }

  deliver(id: number, piece: Relayed): void {
    this.#calls.emit(String(id), piece);
  }

  /** Ends all open calls, because the sender is gone. */
  failAll(failure: ModelFailure): void {
    if (this.#calls.listenerCount("error") > 0) this.#calls.emit("error", failure);
  }
}
