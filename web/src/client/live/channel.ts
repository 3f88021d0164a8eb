/** The two ways to a node's live updates. */
import { eventsOf } from "../../../../src/shared/stream-events.ts";
import { sessionHeaders } from "../client.ts";
import type { LiveMessage, LiveRequest } from "../contract.ts";
import { language } from "../language.ts";
import { fetchFromNodes, originInUse } from "../nodes.ts";

const path = `/api/v1/live?answers=true&language=${language}`;

export interface ChannelOptions {
  /** A request for everything that the page follows now. */
  readonly everything: () => LiveRequest;
  readonly onMessage: (message: LiveMessage) => void;
  readonly onClose: () => void;
  /** Closes the channel, without `onClose`. */
  readonly signal: AbortSignal;
}

/** Sends what has changed since `everything`. */
export type Send = (request: LiveRequest) => void;

export function openSocket({ everything, onMessage, onClose, signal }: ChannelOptions): Send {
  const socket = new WebSocket(originInUse().replace(/^http/, "ws") + path);
  const send: Send = (request) => {
    if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify(request));
  };
  socket.addEventListener("open", () => send(everything()), { signal });
  socket.addEventListener("message", ({ data }) => onMessage(JSON.parse(data) as LiveMessage), { signal });
  socket.addEventListener("close", onClose, { signal });
  signal.addEventListener("abort", () => socket.close());
  return send;
}

/** Server-sent events only go one way, so each request starts a new stream with everything. */
export function openEventStream({ everything, onMessage, onClose, signal: closed }: ChannelOptions): Send {
  let replaced = new AbortController();
  async function open(): Promise<void> {
    replaced.abort();
    replaced = new AbortController();
    const signal = AbortSignal.any([closed, replaced.signal]);
    const headers = { "content-type": "application/json", ...sessionHeaders };
    const init = { method: "POST", headers, body: JSON.stringify(everything()), signal };
    const response = await fetchFromNodes(path, init).catch(() => null);
    if (response?.ok)
      for await (const { event, data } of eventsOf<LiveMessage>(response))
        if (event === "chunk" && !signal.aborted) onMessage(data);
    if (!signal.aborted) onClose();
  }
  void open();
  return () => void open();
}
