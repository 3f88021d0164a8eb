/** Writes to clients in slices, so that a broadcast to thousands doesn't stop the process. Keeps their order. */
import { setImmediate as nextTurn } from "node:timers/promises";

const writesPerTurn = 512;

/** The way to a client. */
export interface RoomWire {
  /** Sends the text of both as one message. `shared` is the same for many, so it only needs encoding once. */
  send(shared: string, personal?: string): void;
  /** Closes after everything was sent. */
  close(): void;
}

export class Outbox {
  /** Resolves when everything is written. Null if it is. */
  writing: Promise<void> | null = null;
  #waiting: { readonly wire: RoomWire; readonly shared: string; readonly personal: string | null }[] = [];

  /** With `personal` null, this is the client's last message. */
  add(wire: RoomWire, shared: string, personal: string | null): void {
    this.#waiting.push({ wire, shared, personal });
    this.writing ??= Promise.resolve().then(() => this.#write());
  }

  async #write(): Promise<void> {
    let written = 0;
    while (this.#waiting.length > 0) {
      const taken = this.#waiting;
      this.#waiting = [];
      for (const { wire, shared, personal } of taken) {
        wire.send(shared, personal ?? "");
        if (personal === null) wire.close();
        if (++written % writesPerTurn === 0) await nextTurn();
      }
    }
    this.writing = null;
  }
}
