/** Lets two processes of a node call each other's objects. Errors keep their kind, and signals still abort. */

import type { EventEmitter } from "node:events";
import { BlobError, StorageUnavailable } from "#engines/blobs/port.ts";
import { asCaller, currentCaller } from "#engines/caller.ts";
import { NoDiskSpace, NotLeader, OutcomeUnknown, Unavailable } from "#engines/errors.ts";
import { continueTrace, currentTraceparent } from "#engines/telemetry/spans.ts";
import { type Failure, refusalOf, toFailure } from "#kernel/declare/errors.ts";
import { FinalFailure, NotYet } from "#kernel/declare/job.ts";
import { inSpan } from "#kernel/run/traced.ts";

/** A child process, or `process` in the child. Needs `serialization: "advanced"`. */
interface Endpoint extends Pick<EventEmitter, "on"> {
  send?(message: Message, onSent: (error: Error | null) => void): unknown;
}

interface Call {
  readonly type: "call";
  /** Null if no one waits for the result. */
  readonly id: number | null;
  readonly service: string;
  readonly method: string;
  readonly args: unknown[];
  /** Which argument is a signal, or -1. */
  readonly signalAt: number;
  /** Who the call is made for, so that the other process counts it toward that caller's fair share of its pools. */
  readonly caller: string;
  /** Set if the caller is being traced. */
  readonly traceparent?: string | undefined;
}

type Message =
  | Call
  | { readonly type: "abort"; readonly id: number }
  | { readonly type: "result"; readonly id: number; readonly value: unknown }
  | { readonly type: "error"; readonly id: number; readonly error: SentError };

type SentError =
  | { readonly blob: BlobError["code"]; readonly message: string }
  | { readonly storage: string; readonly message: string }
  | { readonly leaderId: string | null }
  | { readonly plain: keyof typeof plainErrors; readonly message: string }
  | { readonly failure: Failure; readonly message: string; readonly stack: string };

/** Errors that decide what becomes of a job, and have nothing but a message. */
const plainErrors = { FinalFailure, NotYet, NoDiskSpace, OutcomeUnknown };

type Services = Record<string, Record<string, (...args: unknown[]) => unknown>>;

export interface Channel<Theirs> {
  /** An object of the other process. `local` must replace everything in it but asynchronous methods. */
  remote<Name extends keyof Theirs & string>(service: Name, local?: Partial<Theirs[Name]>): Theirs[Name];
  /** The same for methods without a result, which need no reply. */
  oneWay<Name extends keyof Theirs & string>(service: Name): Theirs[Name];
}

/** Answers calls with the objects in `ours()`. When the other process ends, calls to it throw `Unavailable`. */
export function openChannel<Theirs>(endpoint: Endpoint, ours: () => object): Channel<Theirs> {
  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  const running = new Map<number, AbortController>();
  const gone = () => new Unavailable("A process of this server has ended. Try again.");
  let isOpen = true;
  let lastId = 0;
  // If this fails, "disconnect" follows.
  const send = (message: Message) => endpoint.send?.(message, () => {});

  async function answer({ id, service, method, args, signalAt, traceparent }: Call): Promise<void> {
    const run = () => {
      const target = (ours() as Services)[service];
      if (target?.[method] === undefined) throw new Error(`${service}.${method} doesn't exist`);
      return target[method](...args);
    };
    if (id === null) return void run();
    if (signalAt >= 0) {
      const controller = new AbortController();
      running.set(id, controller);
      args[signalAt] = controller.signal;
    }
    try {
      const span = continueTrace(`${service}.${method}`, { kind: "internal", traceparent });
      send({ type: "result", id, value: await inSpan(span, async () => run()) });
    } catch (error) {
      send({ type: "error", id, error: encodeError(error) });
    } finally {
      running.delete(id);
    }
  }

  async function call(service: string, method: string, given: unknown[]): Promise<unknown> {
    if (!isOpen) throw gone();
    const id = ++lastId;
    const signalAt = given.findIndex((each) => each instanceof AbortSignal);
    const signal = given[signalAt] as AbortSignal | undefined;
    const args = signal ? given.with(signalAt, null) : given;
    const traceparent = currentTraceparent();
    send({ type: "call", id, service, method, args, signalAt, caller: currentCaller(), traceparent });
    const result = Promise.withResolvers<unknown>();
    waiting.set(id, result);
    const abort = () => send({ type: "abort", id });
    if (signal?.aborted === true) abort();
    signal?.addEventListener("abort", abort);
    try {
      return await result.promise;
    } finally {
      waiting.delete(id);
      signal?.removeEventListener("abort", abort);
    }
  }

  endpoint.on("message", (message: Message) => {
    if (message.type === "call") void asCaller(message.caller, () => answer(message));
    else if (message.type === "abort") running.get(message.id)?.abort();
    else if (message.type === "result") waiting.get(message.id)?.resolve(message.value);
    else if (message.type === "error") waiting.get(message.id)?.reject(decodeError(message.error));
  });
  // A child that dies while it's given a port only emits "exit".
  for (const event of ["disconnect", "exit"])
    endpoint.on(event, () => {
      isOpen = false;
      for (const { reject } of waiting.values()) reject(gone());
      for (const controller of running.values()) controller.abort();
    });

  return {
    remote: (service, local = {}) => proxy(local, (method, args) => call(service, method, args)),
    oneWay: (service) =>
      proxy({}, (method, args) =>
        send({ type: "call", id: null, service, method, args, signalAt: -1, caller: currentCaller() }),
      ),
  };
}

function proxy<Service>(local: object, call: (method: string, args: unknown[]) => unknown): Service {
  return new Proxy(local, {
    // `then` must not become a remote method, or `await` would mistake this object for a promise.
    get: (target, name) =>
      name in target || typeof name !== "string" || name === "then"
        ? Reflect.get(target, name)
        : (...args: unknown[]) => call(name, args),
  }) as Service;
}

function encodeError(error: unknown): SentError {
  if (error instanceof BlobError) return { blob: error.code, message: error.message };
  if (error instanceof StorageUnavailable) return { storage: error.problem, message: error.message };
  if (error instanceof NotLeader) return { leaderId: error.leaderId };
  const { message, stack = message } = error instanceof Error ? error : new Error(String(error));
  for (const plain of Object.keys(plainErrors) as (keyof typeof plainErrors)[])
    if (error instanceof plainErrors[plain]) return { plain, message };
  return { failure: toFailure(error), message, stack };
}

function decodeError(sent: SentError): Error {
  if ("blob" in sent) return new BlobError(sent.blob, sent.message);
  if ("storage" in sent) return new StorageUnavailable(sent.storage, { message: sent.message });
  if ("leaderId" in sent) return new NotLeader(sent.leaderId);
  if ("plain" in sent) return new plainErrors[sent.plain](sent.message);
  const { kind, message, retryAfterMs } = sent.failure;
  if (kind === "bug")
    return new Error(sent.message, { cause: `in another process of this node: ${sent.stack}` });
  if (kind !== "unavailable") return refusalOf(sent.failure);
  return new Unavailable(message, retryAfterMs === null ? {} : { retryAfterMs });
}
