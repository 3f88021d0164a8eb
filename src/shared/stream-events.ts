/** A streamed answer as server-sent events. The server, the command line and the web app share this file. */

/** The server sends a comment this often, so that clients and proxies can tell a slow answer from a lost server. */
export const heartbeatMs = 5_000;
export const heartbeat = ":\n\n";
/** A server that says nothing for this long is lost. */
export const silenceMsMax = 4 * heartbeatMs;

/** Any number of chunks, then either `end` or `error` with a problem document. */
export type StreamEvent<Chunk = unknown> =
  | { readonly event: "chunk"; readonly data: Chunk }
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
export async function* eventsOf<Chunk>({ body }: Response): AsyncGenerator<StreamEvent<Chunk>> {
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
        const [, event, data] = /^event: (chunk|end|error)\ndata: (.+)$/s.exec(block) ?? [];
        if (data !== undefined) yield { event, data: JSON.parse(data) } as StreamEvent<Chunk>;
      }
    }
  } finally {
    hangUp();
  }
}
