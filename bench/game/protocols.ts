/** How a player talks to each server. What they send is turned into the messages of `docs/reference/live.md`. */
import type { RoomMessage } from "#kernel/rooms/protocol.ts";
import type { LiveView, PersonalView } from "#slices/games/live/views.ts";

export type GameMessage = RoomMessage<LiveView, PersonalView>;

export interface Protocol {
  readonly path: string;
  /** The first request, if the client speaks first. */
  hello(player: {
    readonly code: string;
    readonly token: string | null;
    readonly seq: string;
  }): string | null;
  encode(id: string, name: string, data: object): string;
  decode(text: string, reply: (text: string) => void): readonly GameMessage[];
}

const welcome: GameMessage = { type: "welcome", id: "", memberId: "", token: null, nodes: [] };
const update = { type: "update", seq: "0.0", now: 0 } as const;

export const protocols = {
  lyceum: {
    path: "/api/v1/rooms",
    hello: ({ code, token, seq }) =>
      JSON.stringify({
        type: "hello",
        room: "games.game",
        ...(token === null ? { code } : { token }),
        ...(seq === "" ? {} : { after: seq }),
      }),
    encode: (id, name, data) => JSON.stringify({ type: "send", id, name, data }),
    decode: (text) => [JSON.parse(text)],
  },
  /** Engine.IO 4 and Socket.IO 5: 0 opens, 2 pings, 40 connects, 42 is an event and 43 its acknowledgement. */
  socketIo: {
    path: "/socket.io/?EIO=4&transport=websocket",
    hello: () => null,
    encode: (id, name, data) => `42${id}${JSON.stringify([name, data])}`,
    decode(text, reply) {
      if (text.startsWith("42")) return [{ ...update, ...JSON.parse(text.slice(2))[1] }];
      if (text.startsWith("43")) {
        const start = text.indexOf("[");
        return [{ ...update, ...JSON.parse(text.slice(start))[0], acks: [{ id: text.slice(2, start) }] }];
      }
      if (text.startsWith("40")) return [welcome];
      reply(text === "2" ? "3" : "40");
      return [];
    },
  },
  /** One JSON object on each line. An empty one is a ping. Players can only listen. */
  centrifugo: {
    path: "/connection/websocket",
    hello: () => '{"id":1,"connect":{}}\n{"id":2,"subscribe":{"channel":"game"}}',
    encode: () => "{}",
    decode: (text, reply) =>
      text.split("\n").flatMap((line): GameMessage[] => {
        const { id, push, error } = JSON.parse(line);
        if (error !== undefined) throw new Error(line);
        if (line === "{}") reply(line);
        if (id === 2) return [welcome];
        return push?.pub === undefined ? [] : [{ ...update, view: push.pub.data }];
      }),
  },
} as const satisfies Record<string, Protocol>;

export type ProtocolName = keyof typeof protocols;
