/**
 * Messages between processes and nodes, for what isn't stored. Those from one sender to one address arrive in order and
 * at most once. Any of them can be lost, and no one is told.
 */

/** `message` is JSON. It may be the sender's own object, so neither side may change it. */
export type BusListener = (message: unknown, from: string) => void;

export interface Bus {
  /** This node's name on the bus. Addresses are `<node>/<name>`. */
  readonly node: string;
  /** This process's name, which no other process of the node has. */
  readonly process: string;
  /** Never waits, and never calls a listener before it returns. */
  send(from: string, to: string, message: unknown): void;
  /** Receives what is sent to an address of this node, or to one of `everyNode`. Returns a function that stops this. */
  listen(address: string, listener: BusListener): () => void;
  close(): Promise<void>;
}

/** A bus that runs on a server, which can fail while the nodes keep running. */
export interface SharedBus extends Bus {
  status(): BusStatus;
  /** Calls `listener` when the connection is back. Messages were lost in the meantime. */
  onReconnect(listener: () => void): () => void;
}

export interface BusStatus {
  readonly kind: "postgres" | "nats" | "redis";
  /** Why messages don't get through right now, or null. */
  readonly problem: string | null;
  /** How long the last heartbeat took to the server and back. Null while there is a problem. */
  readonly roundTripMs: number | null;
}

/** The server refuses the user, password or token in the address. */
export class BusCredentialsRefused extends Error {
  override readonly name = "BusCredentialsRefused";
}

/** Takes the place of a node's name in the address of a broadcast. */
export const allNodes = "*";

/** The address of a broadcast. It reaches its listeners on every node, those of the sender's own node too. */
export function everyNode(topic: string): string {
  return `${allNodes}/${topic}`;
}

/** The node that an address belongs to. */
export function nodeOf(address: string): string {
  return address.slice(0, address.indexOf("/"));
}
