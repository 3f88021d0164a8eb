/**
 * Runs a stream on the node that was asked. It holds no snapshot while it waits, so the policy decides again and again:
 * for each read, each command, and before chunks.
 */

import { assert, present } from "#base/assert.ts";
import type { JsonObject, JsonValue } from "#base/json.ts";
import { asCaller } from "#engines/caller.ts";
import { tablesOf } from "#engines/store/port.ts";
import { bucketsFor, histogram } from "#engines/telemetry/measurements.ts";
import { startSpan } from "#engines/telemetry/spans.ts";
import { databaseFor } from "../access/private-tables.ts";
import { callerKey } from "../declare/actor.ts";
import { toFailure } from "../declare/errors.ts";
import type { StreamContext } from "../declare/stream.ts";
import type { Kernel } from "../kernel.ts";
import { admitted, type CallDependencies, type CallRequest, callAs, operationOf } from "../run/call.ts";
import { answerRead } from "../run/read.ts";
import { screen, timeForReads } from "../run/screening.ts";
import { endWith, type Outcome } from "../run/traced.ts";
import type { OpenStreams } from "./open-streams.ts";

/** No chunk is sent on a decision that is older than this. */
export const decisionMsMax = 1_000;

const recordStream = histogram<"operation" | "outcome">(
  "stream_duration_seconds",
  "Streamed answers. The outcome is ok, canceled, or the kind of failure, which their HTTP status can't show.",
  bucketsFor.longWork,
);

export interface StreamAnswer {
  /** The handler only runs while someone asks for the next chunk. Throws like `call`. */
  readonly chunks: AsyncIterable<JsonObject>;
  /** Aborted when the stream has ended or its client has left. Then a transport stops waiting for a client that doesn't read. */
  readonly ended: AbortSignal;
  /** The position of everything that the stream has read and stored so far. */
  position(): number;
}

type Context = StreamContext<never, JsonObject>;

/** Checks the input and the policy, and returns the answer. Throws like `call`. */
export async function runStream(
  kernel: Kernel,
  dependencies: CallDependencies,
  streams: OpenStreams,
  request: CallRequest,
): Promise<StreamAnswer> {
  const { clock, store, log } = dependencies;
  const { origin, requestId } = request;
  const operation = operationOf(kernel, request);
  const { deadlineMs, commands } = present(operation.stream, `${operation.name} is a stream`);
  dependencies.membership?.readiness.demandReadable();
  const asked = await screen(dependencies, operation, request);
  const { actor, found } = await asCaller(asked.caller, () =>
    admitted(dependencies, { operation, request, ...asked }),
  );
  const caller = callerKey(actor, origin.address);
  let decidedAt = clock.monotonic();
  let position = Math.max(request.atLeast ?? 0, store.status().position);
  let commandCount = 0;

  const read: Context["read"] = async (work) => {
    dependencies.membership?.readiness.demandReadable();
    const seen = await store.read(
      async (database) => {
        const { actor: reader } = await dependencies.readCache.admit(dependencies, database, operation, {
          ...asked,
          now: timeForReads(dependencies),
        });
        return work(tablesOf<never>(databaseFor(reader, database, dependencies.slices, operation)), reader);
      },
      { atLeast: position, strong: request.strong === true, wantsStamp: true },
    );
    decidedAt = clock.monotonic();
    position = Math.max(position, seen.position);
    return seen.value;
  };
  const decideAgain = () => read(async () => null);

  const callRead: Context["callRead"] = async ({ name, input: schema }, given) => {
    await decideAgain();
    const input = schema.parse(given) as JsonObject;
    const planned = { ...asked, operation: name, input, now: timeForReads(dependencies), atLeast: position };
    const answer = await answerRead(dependencies, operationOf(kernel, planned), planned);
    position = Math.max(position, answer.position);
    return answer.output as never;
  };

  const command: Context["command"] = async ({ name }, input, options) => {
    assert(commands.includes(name), `${operation.name} must list ${name} in its commands`);
    const isOnce = request.idempotencyKey !== null && options?.repeatsOnRetry !== true;
    const key = isOnce ? JSON.stringify([caller, request.idempotencyKey, ++commandCount]) : null;
    await decideAgain();
    const system = { kind: "system", name: operation.name } as const;
    const answer = await callAs(kernel, dependencies, system, {
      operation: name,
      input: input as JsonValue,
      token: null,
      idempotencyKey: key === null ? null : dependencies.tokens.fingerprint(key),
      atLeast: null,
      requestId,
      // No address is recorded, because erasing a person wouldn't find it among the calls that Lyceum itself made.
      origin: { transport: "internal", address: null, agent: null },
    });
    position = Math.max(position, answer.position);
    return answer.output as never;
  };

  const began = clock.monotonic();
  const span = startSpan(operation.name);
  const forCaller = <T>(work: () => T) => span.run(() => asCaller(asked.caller, work));
  let outcome: Outcome = "canceled";
  function noteEnd(): void {
    recordStream({ operation: operation.name, outcome }, clock.monotonic() - began);
    endWith(span, outcome);
  }

  const stopKey = operation.stream?.stopKey?.(asked.input as never);
  const life = streams.add({
    caller,
    stopKey,
    deadlineMs,
    signal: request.signal,
    cleanUp: () =>
      forCaller(() => handler.return())
        .catch(logIfBug)
        .finally(noteEnd),
  });
  const { signal } = life;
  const { input, now } = asked;
  const context: Context = {
    input,
    actor,
    found,
    origin,
    now,
    signal,
    clock,
    newId: () => kernel.newId(clock.now()),
    read,
    callRead,
    command,
    stopStream: (key) => streams.stop(caller, key),
    services: kernel.services,
  };
  const handler = operation.handle(context as never) as AsyncGenerator<unknown, void>;

  /** For errors after the end, which no transport sees. */
  function logIfBug(err: unknown): void {
    const isAbort = err instanceof Error && err.name === "AbortError";
    if (!isAbort && toFailure(err).kind === "bug")
      log("error", "a stream failed while it ended", { requestId, operation: operation.name, err });
  }

  /** The handler's next step, unless the stream ends first. */
  function next(): Promise<IteratorResult<unknown>> {
    signal.throwIfAborted();
    return new Promise((resolve, reject) => {
      const abort = () => reject(signal.reason);
      signal.addEventListener("abort", abort);
      forCaller(() => dependencies.fairShare.run(() => handler.next()))
        .finally(() => signal.removeEventListener("abort", abort))
        .then(resolve, (error: unknown) => {
          if (signal.aborted) logIfBug(error);
          reject(error);
        });
    });
  }

  async function* chunks(): AsyncGenerator<JsonObject, void> {
    try {
      for (let step = await next(); step.done !== true; step = await next()) {
        if (clock.monotonic() - decidedAt >= decisionMsMax) await forCaller(decideAgain);
        yield operation.output.parse(step.value) as JsonObject;
      }
      outcome = "ok";
    } catch (error) {
      if (request.signal?.aborted !== true) outcome = toFailure(error).kind;
      throw error;
    } finally {
      life.abort();
    }
  }

  /** Once the client has left, the handler runs to its end without it. */
  async function* whileClientStays(): AsyncIterable<JsonObject> {
    const all = chunks();
    try {
      for (let step = await all.next(); !step.done && !request.signal?.aborted; step = await all.next())
        yield step.value;
    } finally {
      void Array.fromAsync(all, () => null).catch(logIfBug);
    }
  }
  return {
    chunks: stopKey === undefined ? chunks() : whileClientStays(),
    ended: AbortSignal.any([signal, request.signal ?? signal]),
    position: () => position,
  };
}
