import { Listeners } from "./listeners.ts";

/**
 * The state of the connection, as the last call found it. `moved` means that another node has taken over from the one
 * that served the page.
 */
export type Connection = "fine" | "moved" | "busy" | "lost";

let state: Connection = "fine";
const listeners = new Listeners();

export function reportConnection(next: Connection): void {
  if (next === state) return;
  state = next;
  listeners.notify();
}

export function connection(): Connection {
  return state;
}

export function onConnection(listener: () => void): () => void {
  return listeners.subscribe(listener);
}
