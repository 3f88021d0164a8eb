/** Streamed operations. They aren't in `client.ts`, so that the sign-in page doesn't load them. */
import { eventsOf } from "../../../src/shared/stream-events.ts";
import { CallError, pathOf, patiently, post, problemIn, readFrom, responseTo } from "./client.ts";
import type { StreamChunk, StreamInput, StreamName } from "./contract.ts";

/** The chunks of a streamed answer. It's retried until it starts, unless the device has no network. After that, losing the node is an error. */
export async function* stream<Name extends StreamName>(
  name: Name,
  input: StreamInput<Name>,
  signal: AbortSignal,
): AsyncGenerator<StreamChunk<Name>> {
  const init = { ...post(input, crypto.randomUUID(), "text/event-stream"), signal };
  const attempt = () => responseTo(pathOf(name), init);
  const response = await (navigator.onLine ? patiently(attempt, signal) : attempt());
  for await (const { event, data } of eventsOf<StreamChunk<Name>>(response)) {
    if (event === "end") return readFrom(data.position);
    if (event === "error") throw problemIn(data, { status: data.status, statusText: "" });
    yield data;
  }
  throw new CallError({ status: 0, code: "cut_off", message: "" });
}
