/** Short ways to use the chat of the test course. */
import { EventEmitter, once } from "node:events";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import type { LiveMessage } from "#kernel/live/protocol.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import type { ChatMessage } from "./schema.ts";

export function chatOf({ test, people, course: { courseId } }: BuiltCourse) {
  const call = <Output = Record<string, string>>(who: Persona, name: string, input: JsonObject) =>
    test.must<Output>(people[who].token, name, input);
  return {
    call,
    /** `done`, or the code of the refusal. */
    async outcome(who: Persona, name: string, input: JsonObject): Promise<string> {
      const result = await test.call(people[who].token, name, input);
      return "failure" in result ? result.failure.code : "done";
    },
    /** A new room for the whole course. It also lets the flood limits expire. */
    async createRoom(): Promise<string> {
      test.clock.advance(60_000);
      const { roomId } = await call("instructor", "chat.createRoom", { courseId, name: "Lobby" });
      return present(roomId, "the room was created");
    },
    openRoom: async (who: Persona, whose: JsonObject) =>
      (await call<{ roomId: string }>(who, "chat.openRoom", { courseId, ...whose })).roomId,
    post: (who: Persona, roomId: string, text: string, more: JsonObject = {}) =>
      call<{ messageId: string; seq: number; outsiderIds: string[] }>(who, "chat.postMessage", {
        roomId,
        text,
        ...more,
      }),
    messages: async (who: Persona, roomId: string, range: JsonObject = {}) =>
      (await call<{ messages: ChatMessage[] }>(who, "chat.listMessages", { roomId, ...range })).messages,

    /** All texts in the export of someone's data. */
    async exported(who: Persona, whose: Persona): Promise<string> {
      const { exportId = "" } = await call(who, "identity.exportPerson", { personId: people[whose].id });
      return JSON.stringify(await call(who, "identity.getPersonExport", { exportId }));
    },

    /** Listens to the room's topic through the kernel, without a socket. */
    async listen(who: Persona, roomId: string, after?: string) {
      const received: LiveMessage[] = [];
      const arrivals = new EventEmitter();
      const { live } = test.kernel;
      const caller = await live.admit(
        people[who].token,
        { transport: "http", address: null, agent: null },
        null,
      );
      const connection = live.connect(caller, {
        send(json) {
          received.push(JSON.parse(json) as LiveMessage);
          arrivals.emit("message");
        },
        close() {},
      });
      const ofType = <Type extends LiveMessage["type"]>(type: Type) =>
        received.filter((each): each is LiveMessage & { type: Type } => each.type === type);
      const until = async <Type extends LiveMessage["type"]>(type: Type, count = 1) => {
        while (ofType(type).length < count) await once(arrivals, "message");
        return ofType(type);
      };
      connection.receive({
        listen: [{ topic: `chat.room/${roomId}`, ...(after === undefined ? {} : { after }) }],
      });
      await until("listening");
      return {
        until,
        messages: async (count: number) =>
          (await until("message", count)).map(({ data }) => data.message as ChatMessage | null),
        close: () => connection.closed(),
      };
    },
  };
}
