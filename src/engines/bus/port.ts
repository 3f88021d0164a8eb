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
  /** Receives what is sent to an address of this node. Returns a function that stops this. */
  listen(address: string, listener: BusListener): () => void;
  close(): Promise<void>;
}

/** The node that an address belongs to. */
export function nodeOf(address: string): string {
  return address.slice(0, address.indexOf("/"));
}
