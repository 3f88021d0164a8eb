/** The bus of a Raft cluster, on the connections that its nodes already have. A node's name is its id. */
import type { JsonValue } from "#base/json.ts";
import type { Peers } from "../peer/port.ts";
import { createMemoryBus, type Envelope } from "./memory.ts";
import { allNodes, type Bus } from "./port.ts";

const questionKind = "bus";
const timeoutMs = 5_000;

/** `members` returns the ids of the cluster's nodes. */
export function createPeerBus(nodeId: string, peers: Peers, members: () => readonly string[]): Bus {
  const bus = createMemoryBus(nodeId, (to, envelope) => {
    for (const other of to === allNodes ? members().filter((id) => id !== nodeId) : [to])
      peers.ask(other, questionKind, envelope as unknown as JsonValue, { timeoutMs }).catch(() => {
        // The bus may lose messages.
      });
  });
  peers.answer(questionKind, async (body, from) => {
    // A connection can outlive the node's membership.
    if (members().includes(from)) bus.receive(body as unknown as Envelope);
    return null;
  });
  return bus;
}
