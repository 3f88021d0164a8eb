/** Runs any room's state machine without a store or connections. Refusals are thrown. */
import { present } from "#base/assert.ts";
import type { Member, Room, RoomContext } from "../../declare/room.ts";

export class RoomDriver {
  /** The ids of the members whom the room has sent away. */
  readonly kicked: string[] = [];
  readonly #room: Room;
  readonly #state: unknown;
  #now = 0;
  #idCount = 0;

  constructor(room: Room, state: unknown) {
    this.#room = room;
    this.#state = state;
  }

  connect(member: Member): void {
    this.#step({ type: "connected", member });
  }

  disconnect(member: Member): void {
    this.#step({ type: "disconnected", member });
  }

  send(member: Member, type: string, sent: object = {}): void {
    const data = present(this.#room.messages[type], "the room has this message").data.parse(sent);
    this.#step({ type, member, data, receivedAt: this.#now, roundTripMs: 0 });
  }

  /** Fires each timer at the time that the room has asked for. */
  wait(ms: number): void {
    const until = this.#now + ms;
    const nextTimer = () => this.#room.wakeAt?.(this.#state) ?? Infinity;
    while (nextTimer() <= until) {
      this.#now = Math.max(this.#now, nextTimer());
      this.#step({ type: "timer" });
    }
    this.#now = until;
  }

  #step(input: Parameters<Room["step"]>[1]): void {
    const context: RoomContext<unknown, unknown> = {
      now: this.#now,
      newId: () => `id-${++this.#idCount}`,
      kick: (memberId) => void this.kicked.push(memberId),
      save() {},
      broadcast() {},
      flush() {},
    };
    this.#room.step(this.#state, input, context);
  }
}
