/**
 * Writes to clients in slices, so that a broadcast to thousands doesn't stop the process. If more arrives for a client
 * before their turn, they get it all together, which helps a busy process catch up.
 */
import { setImmediate as nextTurn } from "node:timers/promises";

const clientsPerTurn = 256;

/** The way to a client. */
export interface RoomWire {
  /**
   * Sends `shared` and `personal` as one message. Many clients get the same `shared`, so it only needs encoding once. With `hasMore`,
   * another message follows immediately.
   */
  send(shared: string, personal?: string, hasMore?: boolean): void;
  /** Closes after everything was sent. */
  close(): void;
}

interface Outgoing {
  readonly shared: string;
  /** Null for a client's last message. */
  readonly personal: string | null;
}

export class Outbox {
  /** Resolves when everything is written. Null if it is. */
  writing: Promise<void> | null = null;
  readonly #waiting = new Map<RoomWire, Outgoing[]>();

  /** With `personal` null, the connection closes after this message. */
  add(wire: RoomWire, shared: string, personal: string | null): void {
    const waiting = this.#waiting.get(wire);
    if (waiting === undefined) this.#waiting.set(wire, [{ shared, personal }]);
    else waiting.push({ shared, personal });
    this.writing ??= Promise.resolve().then(() => this.#write());
  }

  async #write(): Promise<void> {
    let written = 0;
    for (const [wire, messages] of this.#waiting) {
      this.#waiting.delete(wire);
      const last = messages.at(-1);
      for (const message of messages) wire.send(message.shared, message.personal ?? "", message !== last);
      if (last?.personal === null) wire.close();
      if (++written % clientsPerTurn === 0) await nextTurn();
    }
    this.writing = null;
  }
}
