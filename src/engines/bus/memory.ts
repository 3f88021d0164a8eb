/** The bus inside one node. The others build on it, and only add the way to other nodes. */
import { type Bus, type BusListener, nodeOf } from "./port.ts";

export type Envelope = readonly [from: string, to: string, message: unknown];

/** Without `toOtherNode`, messages for other nodes are dropped. */
export function createMemoryBus(
  node = "local",
  toOtherNode: (other: string, envelope: Envelope) => void = () => {},
): Bus {
  const listeners = new Map<string, BusListener>();
  return {
    node,
    process: "main",
    send(from, to, message) {
      if (nodeOf(to) === node) queueMicrotask(() => listeners.get(to)?.(message, from));
      else toOtherNode(nodeOf(to), [from, to, message]);
    },
    listen(address, listener) {
      listeners.set(address, listener);
      return () => void listeners.delete(address);
    },
    close: async () => listeners.clear(),
  };
}
