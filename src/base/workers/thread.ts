/** Calls functions that run in a worker thread. `process.ts` is for work that must not share this process. */
import { parentPort, Worker } from "node:worker_threads";
import { assert, present } from "../assert.ts";
import { keepSpare, takeSpare } from "./spare-workers.ts";

/** What a thread offers. Arguments and results must survive a structured clone. */
export type ThreadFunctions<Functions> = Record<keyof Functions, (...args: never[]) => unknown>;

export interface Thread<Functions extends ThreadFunctions<Functions>> {
  /**
   * Starts the thread if it isn't running, and keeps this process alive until the answer comes. An error of the function
   * arrives with its message and plain properties, such as `code`. Throws `ThreadEnded` if the thread ends first.
   */
  call<Name extends keyof Functions & string>(
    name: Name,
    ...args: Parameters<Functions[Name]>
  ): Promise<Awaited<ReturnType<Functions[Name]>>>;
  isRunning(): boolean;
  /** Whether a call has succeeded since the thread started. */
  hasAnswered(): boolean;
  /** Stops the thread, even in the middle of a call. The next call starts a new one. */
  end(): Promise<void>;
  /**
   * Keeps an idle thread running for a minute, so that another caller of the same program can reuse it. A busy
   * thread is stopped. Only call this if the thread was started without `data` and has no state left from your calls.
   */
  release(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}

export interface ThreadOptions {
  /** The thread's `workerData`. */
  readonly data?: unknown;
  readonly heapMebibytesMax?: number;
  /** Gets what the thread passes to `reportProgress`. */
  readonly onProgress?: (done: number) => void;
}

/** If the thread crashed, `cause` says why. */
export class ThreadEnded extends Error {}

interface Call {
  readonly id: number;
  readonly name: string;
  readonly args: unknown[];
}

type Reply =
  | { readonly id: number; readonly value: unknown }
  | { readonly id: number; readonly error: { readonly message: string } }
  | { readonly progress: number };

/** `program` must call `serveThread`. */
export function createThread<Functions extends ThreadFunctions<Functions>>(
  program: URL,
  { data, heapMebibytesMax, onProgress }: ThreadOptions = {},
): Thread<Functions> {
  const waiting = new Map<number, PromiseWithResolvers<unknown>>();
  let current: Worker | null = null;
  let hasAnswered = false;
  let lastId = 0;

  function forget(worker: Worker, cause?: unknown): void {
    if (worker !== current) return;
    current = null;
    hasAnswered = false;
    const message = cause === undefined ? "The thread has ended." : `The thread has crashed: ${cause}`;
    for (const { reject } of waiting.values()) reject(new ThreadEnded(message, { cause }));
    waiting.clear();
  }

  function start(): Worker {
    const resourceLimits = heapMebibytesMax === undefined ? {} : { maxOldGenerationSizeMb: heapMebibytesMax };
    const worker = takeSpare(program) ?? new Worker(program, { workerData: data, resourceLimits });
    worker.on("message", (reply: Reply) => {
      if (worker !== current) return;
      if ("progress" in reply) return onProgress?.(reply.progress);
      const call = present(waiting.get(reply.id), "a reply answers a call");
      waiting.delete(reply.id);
      if (waiting.size === 0) worker.unref();
      if ("error" in reply) return call.reject(Object.assign(new Error(reply.error.message), reply.error));
      hasAnswered = true;
      call.resolve(reply.value);
    });
    worker.on("error", (error) => forget(worker, error));
    worker.on("exit", () => forget(worker));
    return worker;
  }

  async function end(): Promise<void> {
    const ending = current;
    if (ending === null) return;
    forget(ending);
    await ending.terminate();
  }

  async function release(): Promise<void> {
    assert(data === undefined, "a thread with data can't serve anyone else");
    if (current === null || waiting.size > 0) return end();
    keepSpare(program, current);
    forget(current);
  }

  return {
    async call(name, ...args): Promise<never> {
      current ??= start();
      const id = ++lastId;
      current.postMessage({ id, name, args } satisfies Call);
      current.ref();
      const result = Promise.withResolvers<unknown>();
      waiting.set(id, result);
      return (await result.promise) as never;
    },
    isRunning: () => current !== null,
    hasAnswered: () => hasAnswered,
    end,
    release,
    [Symbol.asyncDispose]: end,
  };
}

/** In the thread: answers calls, starting them in the order they were made. */
export function serveThread<Functions extends ThreadFunctions<Functions>>(functions: Functions): void {
  const port = present(parentPort, "this file runs as a worker");
  port.on("message", async ({ id, name, args }: Call) => {
    try {
      const value = await functions[name as keyof Functions](...(args as never[]));
      port.postMessage({ id, value } satisfies Reply);
    } catch (error) {
      port.postMessage({ id, error: plainError(error) } satisfies Reply);
    }
  });
}

/** In the thread: tells `onProgress` how much is done. */
export function reportProgress(done: number): void {
  parentPort?.postMessage({ progress: done } satisfies Reply);
}

/** An error as a plain object with its message and simple properties, because cloning an Error between threads would lose its `code`. */
function plainError(error: unknown): { readonly message: string } {
  if (!(error instanceof Error)) return { message: String(error) };
  const plain = Object.entries(error).filter(([, value]) => Object(value) !== value);
  return { ...Object.fromEntries(plain), message: error.message };
}
