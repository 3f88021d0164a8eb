/** What every bus promises. Tests check it on those that need only npm, and `npm run prove -- bus` on the others. */
import assert from "node:assert/strict";
import { EventEmitter, on } from "node:events";
import { type Bus, everyNode } from "../port.ts";

/** Listens at an address. `next` returns each message with its sender, in order. */
export function inbox(bus: Bus, address: string) {
  const events = new EventEmitter();
  const received = on(events, "message");
  const stop = bus.listen(address, (message, from) => events.emit("message", message, from));
  return { stop, next: async (): Promise<unknown> => (await received.next()).value };
}

/** Takes three nodes on one bus. Throws if a promise is broken. */
export async function checkBusContract([a, b, c]: readonly [Bus, Bus, Bus]): Promise<void> {
  const from = `${a.node}/sender`;
  const [atB, atC] = [inbox(b, `${b.node}/x`), inbox(c, `${c.node}/x`)];
  // The longest is more than NATS accepts in one piece.
  const messages = ["same", "same", "x".repeat(1_200_000), "é😀\0\\".repeat(9_000), { list: [1, null] }];
  for (const message of messages) a.send(from, `${b.node}/x`, message);
  for (const message of messages) assert.deepEqual(await atB.next(), [message, from]);

  a.send(from, "nobody/x", "lost");
  a.send(from, `${c.node}/x`, "only this");
  assert.deepEqual(await atC.next(), ["only this", from], "a message only reaches its own address");

  const news = everyNode("news");
  const listeners = [a, a, b, c].map((bus) => inbox(bus, news));
  const stopped = b.listen(news, () => assert.fail("a listener that has stopped gets nothing"));
  stopped();
  for (const sender of [a, b, a]) {
    sender.send(`${sender.node}/sender`, news, "hello");
    for (const listener of listeners)
      assert.deepEqual(
        await listener.next(),
        ["hello", `${sender.node}/sender`],
        "each listener gets it once",
      );
  }
  for (const listener of [atB, atC, ...listeners]) listener.stop();
}
