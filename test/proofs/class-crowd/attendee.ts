/** Someone in a class, as their page would behave: a socket for the room, one for the chat, and another node if one fails. */
import { randomUUID } from "node:crypto";
import type { LiveMessage, LiveRequest } from "#kernel/live/protocol.ts";
import type { RoomMessage, RoomRequest } from "#kernel/rooms/protocol.ts";
import type { ClassView, PersonalView } from "#slices/live-classes/live/views.ts";
import { ClientSocket } from "../../../bench/game/socket.ts";

export interface ClassAddress {
  readonly urls: readonly string[];
  readonly classId: string;
  readonly chatRoomId: string;
}

export class Attendee {
  view: ClassView | null = null;
  me: PersonalView | null = null;
  /** Each chat message as it arrived, with the time by `performance.now()`. */
  readonly heard: { readonly messageId: string; readonly at: number }[] = [];
  /** Where the chat continues. Undefined until it's followed. */
  chatSeq: string | undefined;
  hasGap = false;
  readonly #address: ClassAddress;
  readonly #token: string;
  readonly #sockets = new Map<string, ClientSocket>();
  readonly #unacknowledged = new Map<string, { readonly request: RoomRequest; done(code?: string): void }>();
  #isWelcome = false;
  #isClosed = false;

  /** `node` is the index of the first one to try. */
  constructor(address: ClassAddress, token: string, node: number) {
    this.#address = address;
    this.#token = token;
    const hello = (): RoomRequest => {
      this.#isWelcome = false;
      return { type: "hello", room: "live-classes.class", id: address.classId };
    };
    const listen = (): LiveRequest => ({
      listen: [{ topic: `chat.room/${address.chatRoomId}`, after: this.chatSeq }],
    });
    this.#connect("rooms", node, hello, (text) => this.#fromRoom(JSON.parse(text)));
    this.#connect("live", node, listen, (text) => this.#fromChat(JSON.parse(text)));
  }

  /** Resolves with the code of the refusal, if there is one. */
  send(name: string, data: object): Promise<string | undefined> {
    return new Promise((done) => {
      const request = { type: "send", id: randomUUID(), name, data } as const;
      this.#unacknowledged.set(request.id, { request, done });
      if (this.#isWelcome) this.#sockets.get("rooms")?.send(JSON.stringify(request));
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const socket of this.#sockets.values()) socket.close();
  }

  #connect(path: string, node: number, first: () => object, onText: (text: string) => void): void {
    if (this.#isClosed) return;
    const { urls } = this.#address;
    const socket: ClientSocket = new ClientSocket({
      url: `${urls[node % urls.length]}/api/v1/${path}`,
      headers: `Authorization: Bearer ${this.#token}\r\n`,
      localAddress: undefined,
      onOpen: () => socket.send(JSON.stringify(first())),
      onText,
      onClose: () =>
        setTimeout(() => this.#connect(path, node + 1, first, onText), 100 + Math.random() * 400),
    });
    this.#sockets.set(path, socket);
  }

  #fromRoom(message: RoomMessage<ClassView, PersonalView>): void {
    if (message.type === "welcome") {
      this.#isWelcome = true;
      for (const { request } of this.#unacknowledged.values())
        this.#sockets.get("rooms")?.send(JSON.stringify(request));
    }
    if (message.type !== "update") return;
    this.view = message.view ?? this.view;
    this.me = message.me ?? this.me;
    for (const { id, code } of message.acks ?? []) {
      this.#unacknowledged.get(id)?.done(code);
      this.#unacknowledged.delete(id);
    }
  }

  #fromChat(message: LiveMessage): void {
    if ("seq" in message) this.chatSeq = message.seq;
    if (message.type === "listening") this.hasGap ||= message.gap;
    if (message.type === "message")
      this.heard.push({ messageId: String(message.data.messageId), at: performance.now() });
  }
}
