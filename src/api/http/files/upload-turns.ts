/**
 * Allows one request at a time for each upload. If a client comes back while an older request is still open, that
 * connection was lost. So the older request is stopped, its data is kept, and the new one continues. The older request
 * may be on another node, which the store knows.
 */
import type { IncomingMessage } from "node:http";
import type { Lock, Locker } from "@tus/server";
import type { Uploads } from "#engines/blobs/port.ts";
import { Unavailable } from "#engines/errors.ts";

interface Turn {
  readonly request: IncomingMessage;
  readonly over: Promise<void>;
}

export class UploadTurns implements Locker {
  readonly #turns = new Map<string, Turn>();
  readonly #current: () => IncomingMessage;
  readonly #blobs: Pick<Uploads, "interruptUpload">;

  /** `current` returns the request that wants to use the upload. */
  constructor(current: () => IncomingMessage, blobs: Pick<Uploads, "interruptUpload">) {
    this.#current = current;
    this.#blobs = blobs;
  }

  newLock(id: string): Lock {
    const { promise: over, resolve: end } = Promise.withResolvers<void>();
    const turn: Turn = { request: this.#current(), over };
    return {
      lock: async () => {
        const before = this.#turns.get(id);
        this.#turns.set(id, turn);
        // Only a request that is still sending data might never end.
        if (before?.request.complete === false) before.request.destroy();
        await before?.over;
        // If the other node doesn't respond, the request itself will find out and explain it.
        await this.#blobs.interruptUpload(id).catch((error: unknown) => {
          if (!(error instanceof Unavailable)) throw error;
        });
      },
      unlock: async () => {
        if (this.#turns.get(id) === turn) this.#turns.delete(id);
        end();
      },
    };
  }
}
