/**
 * Makes the limits against guessing apply to all nodes together. Each process keeps its own counts and tells the others
 * what it adds, so no request waits for the network. While the bus is down, each node limits by what it sees itself.
 */
import type { Clock } from "#base/clock.ts";
import { type Bus, everyNode } from "#engines/bus/port.ts";
import type { AttemptLimiter } from "../declare/services.ts";

const address = everyNode("attempts");
/** Attempts from a node whose clock differs by more are ignored, because they would lock people out for too long. */
const clockDifferenceMsMax = 60_000;

type Message = readonly [action: "count" | "takeBack" | "forget", key: string, at: number];

/** Listens until the bus is closed. */
export function shareAttempts(limiter: AttemptLimiter, bus: Bus, clock: Clock): AttemptLimiter {
  const self = `${bus.node}/attempts-${bus.process}`;
  bus.listen(address, (message, from) => {
    const [action, key, at] = message as Message;
    if (from !== self && Math.abs(clock.now() - at) <= clockDifferenceMsMax) limiter[action](key, at);
  });
  function share(...message: Message): void {
    const [action, key, at] = message;
    limiter[action](key, at);
    bus.send(self, address, message);
  }
  return {
    wait: limiter.wait,
    count: (key, now) => share("count", key, now),
    takeBack: (key, countedAt) => share("takeBack", key, countedAt),
    forget: (key) => share("forget", key, clock.now()),
  };
}
