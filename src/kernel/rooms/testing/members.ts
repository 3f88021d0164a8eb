/** Members of a room for tests. They use the real gateway, owner and store, but no sockets. */
import { EventEmitter, once } from "node:events";
import { tablesOf } from "#engines/store/port.ts";
import type { Kernel } from "../../kernel.ts";
import type { RoomConnection } from "../connection.ts";
import type { RoomTables } from "../leases.ts";
import type { Ending } from "../link.ts";
import type { RoomMessage, RoomRequest } from "../protocol.ts";

type Hello = Omit<Extract<RoomRequest, { type: "hello" }>, "type">;
type Process = Pick<Kernel, "rooms">;

const membersByKernel = new WeakMap<Process, TestMember[]>();
let messageCount = 0;

export class TestMember<View = unknown, Me = unknown> {
  readonly connection: RoomConnection;
  /** Everything that has arrived, as text. */
  readonly received: string[] = [];
  readonly events: unknown[] = [];
  id = "";
  /** A guest's token. */
  token: string | null = null;
  seq = "";
  hasGap = false;
  /** Why the connection has ended, or was refused. */
  ended: Ending | null = null;
  /** Undefined if the connection was refused. */
  view!: View;
  me!: Me;
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #acks = new Map<string, Ending | null>();

  constructor({ rooms }: Process, session: string | null, address: string) {
    const send = (shared: string, personal = "") => this.#receive(shared + personal);
    this.connection = rooms.connect({ session, address, nodes: [] }, { send, close() {} });
  }

  /** Resolves with null once the room has accepted the message, or with the refusal. */
  async send(name: string, data: unknown = {}, id = `m${++messageCount}`): Promise<Ending | null> {
    this.#acks.delete(id);
    this.connection.receive({ type: "send", id, name, data });
    await this.until(() => this.#acks.has(id));
    return this.#acks.has(id) ? (this.#acks.get(id) ?? null) : this.ended;
  }

  /** Resolves once the condition is true, or the connection has ended. */
  async until(condition: () => boolean): Promise<void> {
    while (this.ended === null && !condition()) await once(this.#changes, "change");
  }

  close(): void {
    this.connection.closed();
  }

  #receive(json: string): void {
    this.received.push(json);
    const message = JSON.parse(json) as RoomMessage<View, Me>;
    if (message.type === "end") this.ended = { code: message.code, message: message.message };
    if (message.type === "welcome") ({ memberId: this.id, token: this.token } = message);
    if (message.type === "update") {
      ({ seq: this.seq, view: this.view = this.view, me: this.me = this.me } = message);
      this.hasGap ||= message.gap === true;
      this.events.push(...(message.events ?? []));
      for (const { id, code, message: text = "" } of message.acks ?? [])
        this.#acks.set(id, code === undefined ? null : { code, message: text });
    }
    this.#changes.emit("change");
  }
}

/**
 * Connects, and waits for the first view or a refusal (`ended`). After `clock.advance`, await `kernel.rooms.settle()`.
 * With 50 members or more, batches wait for the clock too.
 */
export async function connectMember<View = unknown, Me = unknown>(
  kernel: Process,
  hello: Hello,
  session: string | null = null,
  address = "192.0.2.1",
): Promise<TestMember<View, Me>> {
  const member = new TestMember<View, Me>(kernel, session, address);
  membersByKernel.set(kernel, [...(membersByKernel.get(kernel) ?? []), member]);
  member.connection.receive({ type: "hello", ...hello });
  await member.until(() => member.seq !== "");
  return member;
}

/** Makes every room load its state from the tables, as after a takeover. Timers then wait for a second. */
export async function restartRooms(kernel: Pick<Kernel, "rooms" | "store">): Promise<void> {
  const fence = ({ seq }: TestMember) => seq.split(".")[0];
  const members = (membersByKernel.get(kernel) ?? []).filter(({ connection }) => !connection.isEnded);
  const before = members.map(fence);
  await kernel.store.write(({ database }) =>
    tablesOf<RoomTables>(database)
      .updateTable("room_leases")
      .set((row) => ({ fence: row("fence", "+", 1) }))
      .execute(),
  );
  await Promise.all(members.map((member, index) => member.until(() => fence(member) !== before[index])));
  await kernel.rooms.settle();
}
