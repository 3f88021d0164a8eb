/** Sends a streamed answer as server-sent events, no faster than the client reads them. */

import { once } from "node:events";
import { PassThrough } from "node:stream";
import type { FastifyReply } from "fastify";
import type { z } from "zod";
import type { Clock } from "#base/clock.ts";
import { failureTable, toFailure } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { Kernel } from "#kernel/kernel.ts";
import { positionText } from "#kernel/run/position.ts";
import type { StreamAnswer } from "#kernel/streams/run-stream.ts";
import { eventText, heartbeat, heartbeatMs, type StreamEvent } from "#shared/stream-events.ts";
import { logFailure } from "../failure-log.ts";
import { acceptedLanguage, translatedFor } from "./language.ts";
import { problemDocument } from "./problem.ts";

/** How long a client can take to read the rest of a stream that has ended. */
const lastReadMsMax = 5_000;

/** A signal that is aborted when the client has left. */
export function clientLeft({ raw }: FastifyReply): AbortSignal {
  const left = new AbortController();
  if (raw.destroyed) left.abort();
  else raw.once("close", () => left.abort());
  return left.signal;
}

/** Sends all of `answer`. The status is sent first, so an error becomes the last event. */
export async function sendStream(
  { kernel, clock, log }: { readonly kernel: Kernel; readonly clock: Clock; readonly log: Log },
  reply: FastifyReply,
  answer: StreamAnswer,
  chunkSchema: z.ZodType,
): Promise<void> {
  const body = new PassThrough();
  const send = (event: StreamEvent) => body.write(eventText(event));
  let stopHeartbeats = () => {};
  const sendHeartbeat = () => {
    if (!body.writableNeedDrain) body.write(heartbeat);
    stopHeartbeats = clock.after(heartbeatMs, sendHeartbeat);
  };
  sendHeartbeat();
  reply
    .header("content-type", "text/event-stream; charset=utf-8")
    .header("cache-control", "no-store, no-transform")
    // Otherwise nginx collects the chunks.
    .header("x-accel-buffering", "no")
    .send(body);
  try {
    let byModel = false;
    for await (const chunk of answer.chunks) {
      if (typeof chunk.byModel === "boolean") ({ byModel } = chunk);
      // A single word of a model can be one of our own texts, such as "course".
      const data = byModel && "text" in chunk ? chunk : translatedFor(reply.request, chunkSchema, chunk);
      if (!send({ event: "chunk", data }))
        // If the stream has ended, asking for the next chunk throws the reason.
        await once(body, "drain", { signal: answer.ended }).catch(() => {});
    }
    send({ event: "end", data: { position: positionText(answer.position(), kernel.store) } });
  } catch (err) {
    const { id: requestId, routeOptions } = reply.request;
    const failure = toFailure(err);
    // If the client has left, only bugs are logged, because it never gets a request id that someone could look up.
    if (failure.kind === "bug" || !reply.raw.destroyed)
      logFailure(log, { requestId, path: routeOptions.url }, err);
    const { http: status, title } = failureTable[failure.kind];
    send({
      event: "error",
      data: problemDocument(failure, { status, title, requestId }, acceptedLanguage(reply.request)),
    });
  } finally {
    stopHeartbeats();
    body.end();
    const stopWaiting = clock.after(lastReadMsMax, () => reply.raw.destroy());
    reply.raw.once("close", stopWaiting);
  }
}
