/** The bus inside one node. The others build on it, and only add the way to other nodes. */
import { allNodes, type Bus, type BusListener, nodeOf } from "./port.ts";

export type Envelope = readonly [from: string, to: string, message: unknown];

export interface MemoryBus extends Bus {
  /** Delivers what came over the network. Ignores the echo of this node's own broadcasts. */
  receive(envelope: Envelope): void;
}

/** `toOtherNode` gets a node's name, or `allNodes`. Without it, messages for other nodes are dropped. */
export function createMemoryBus(
  node = "local",
  toOtherNode: (other: string, envelope: Envelope) => void = () => {},
): MemoryBus {
  const listeners = new Map<string, Set<BusListener>>();

  function deliver([from, to, message]: Envelope): void {
    queueMicrotask(() => {
      for (const listener of listeners.get(to) ?? []) listener(message, from);
    });
  }

  return {
    node,
    process: "main",
    send(from, to, message) {
      const target = nodeOf(to);
      if (target === node || target === allNodes) deliver([from, to, message]);
      if (target !== node) toOtherNode(target, [from, to, message]);
    },
    receive(envelope) {
      if (nodeOf(envelope[0]) !== node) deliver(envelope);
    },
    listen(address, listener) {
      const ofAddress = listeners.get(address) ?? new Set();
      listeners.set(address, ofAddress.add(listener));
      return () => {
        if (ofAddress.delete(listener) && ofAddress.size === 0) listeners.delete(address);
      };
    },
    close: async () => listeners.clear(),
  };
}
