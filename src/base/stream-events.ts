/** A streamed answer as server-sent events. The server, the command line and the web app share this file. */

/** The server sends a comment this often, so that clients and proxies can tell a slow answer from a lost server. */
export const heartbeatMs = 5_000;
export const heartbeat = ":\n\n";
/** A server that says nothing for this long is lost. */
export const silenceMsMax = 4 * heartbeatMs;

/** Any number of pieces, then either `end` or `error` with a problem document. */
export type StreamEvent<Piece = unknown> =
  | { readonly event: "piece"; readonly data: Piece }
  | { readonly event: "end"; readonly data: { readonly position: string } }
  | { readonly event: "error"; readonly data: { readonly status: number; readonly code: string } };

/** An event as it's sent. */
export function eventText({ event, data }: StreamEvent): string {
  return `event: ${event}\ndata: ${JSON.stringify(data)}\n\n`;
}

/**
 * The events of a response. They just stop if the connection breaks or stays silent, so an answer is only complete
 * with `end`. Leaving the loop closes the connection, which cancels the stream.
 */
export async function* eventsOf<Piece>({ body }: Response): AsyncGenerator<StreamEvent<Piece>> {
  if (body === null) return;
  const reader = body.getReader();
  const decoder = new TextDecoder();
  const hangUp = () => void reader.cancel().catch(() => {});
  let rest = "";
  try {
    for (;;) {
      const silence = setTimeout(hangUp, silenceMsMax);
      const chunk = await reader.read().catch(() => null);
      clearTimeout(silence);
      if (chunk === null || chunk.done) return;
      const blocks = (rest + decoder.decode(chunk.value, { stream: true })).split("\n\n");
      rest = blocks.pop() ?? "";
      for (const block of blocks) {
        const [, event, data] = /^event: (piece|end|error)\ndata: (.+)$/s.exec(block) ?? [];
        if (data !== undefined) yield { event, data: JSON.parse(data) } as StreamEvent<Piece>;
      }
    }
  } finally {
    hangUp();
  }
}
