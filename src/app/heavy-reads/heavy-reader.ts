/**
 * Runs long reads in a few separate processes, one at a time in each, so that a slow query blocks no one and can be
 * stopped, which `node:sqlite` doesn't support. The processes start when needed, end when idle, and never outlive the
 * node. They are shared through a fair queue, and one caller never has all of them.
 */

import type { ChildProcess } from "node:child_process";
import { fileURLToPath } from "node:url";
import { type Clock, systemClock } from "#base/clock.ts";
import { startProcess } from "#base/workers/process.ts";
import { background, currentCaller } from "#engines/caller.ts";
import type { Keys } from "#engines/encryption/keys.ts";
import { FairQueue, mayTakePlace } from "#engines/fair-queue.ts";
import { type Failure, refusalOf, Unavailable } from "#kernel/declare/errors.ts";
import type { Log } from "#kernel/declare/log.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import type { HeavyReader, PlannedRead } from "#kernel/run/read.ts";
import type { ReadSource } from "./read-store.ts";
import type { FromReader, ToReader } from "./reader.ts";

export interface HeavyReaderLimits {
  /** How many reads run at the same time. Each has its own process. */
  readonly processesMax: number;
  /** How many reads can wait for a process. One caller can have half of them. */
  readonly waitingMax: number;
  readonly waitMsMax: number;
  /** The time limit, starting when a process gets the read. Includes the start of a new process. */
  readonly readMsMax: number;
  readonly idleMsMax: number;
  /** The memory limit for JavaScript objects in a process. */
  readonly heapMebibytesMax: number;
}

const heavyReaderLimits: HeavyReaderLimits = {
  processesMax: 2,
  waitingMax: 100,
  waitMsMax: 30_000,
  readMsMax: 30_000,
  idleMsMax: 60_000,
  heapMebibytesMax: 512,
};

export interface HeavyReaderOptions {
  readonly source: ReadSource;
  /** The only keys that the processes get. A person's export has their conversations. */
  readonly textKeys?: Keys;
  readonly log: Log;
  readonly clock?: Clock;
  readonly limits?: Partial<HeavyReaderLimits>;
  /** The module that exports the node's `slices`. Default: the app's own. */
  readonly slicesModule?: string;
}

export interface HeavyReaders {
  readonly read: HeavyReader;
  /** The ids of the current processes. */
  processes(): readonly number[];
  /** Ends all processes and their reads. */
  close(): Promise<void>;
}

const program = fileURLToPath(import.meta.resolve("./reader.ts"));
const ownSlices = import.meta.resolve("../slices.ts");

/** A read that someone is waiting for. */
interface Job {
  readonly caller: string;
  readonly read: PlannedRead;
  readonly answered: (answer: CallAnswer) => void;
  readonly failed: (error: unknown) => void;
  /** Cancels the current timer, for waiting or for reading. */
  cancelTimer: () => void;
}

/** `ending`: told to end, but still there, so its place isn't free. */
interface Reader {
  readonly process: ChildProcess;
  readonly gone: Promise<void>;
  state: "idle" | "busy" | "ending";
  job: Job | null;
  cancelIdle: () => void;
}

/** Creates the readers of a store. No process is started yet. */
export function createHeavyReaders(options: HeavyReaderOptions): HeavyReaders {
  const { log, clock = systemClock, slicesModule = ownSlices } = options;
  const limits = { ...heavyReaderLimits, ...options.limits };
  const source: ReadSource =
    options.source.engine === "sqlite"
      ? options.source
      : { ...options.source, statementMsMax: limits.readMsMax };
  const readers = new Set<Reader>();
  const waiting = new FairQueue<Job>(limits.waitingMax);
  let closed = false;

  async function read(planned: PlannedRead, signal?: AbortSignal): Promise<CallAnswer> {
    if (closed) throw stopping();
    if (signal?.aborted === true) throw abandoned();
    const { promise, resolve, reject } = Promise.withResolvers<CallAnswer>();
    const caller = currentCaller();
    const job: Job = { caller, read: planned, answered: resolve, failed: reject, cancelTimer: () => {} };
    job.cancelTimer = clock.after(limits.waitMsMax, () => stop(job, crowded()));
    waiting.push(caller, job)?.failed(crowded());
    const onAbort = () => stop(job, abandoned());
    signal?.addEventListener("abort", onAbort, { once: true });
    handOut();
    try {
      return await promise;
    } finally {
      job.cancelTimer();
      signal?.removeEventListener("abort", onAbort);
    }
  }

  /** Gives waiting reads to free or new processes. */
  function handOut(): void {
    for (;;) {
      const free = [...readers].find(({ state }) => state === "idle");
      if (free === undefined && readers.size >= limits.processesMax) return;
      const job = waiting.shift(mayStart);
      if (job === null) return;
      job.cancelTimer();
      try {
        give(free ?? start(), job);
      } catch (cause) {
        job.failed(new Unavailable("Couldn't start a process for this request.", { cause }));
      }
    }
  }

  /** A process that is ending still counts for its caller, so canceling reads can't end all of them. */
  function mayStart(caller: string): boolean {
    const holders = [...readers].flatMap(({ job }) => job?.caller ?? []);
    const held = holders.filter((each) => each === caller).length;
    return caller === background || mayTakePlace({ free: limits.processesMax - holders.length, held });
  }

  function give(reader: Reader, job: Job): void {
    reader.cancelIdle();
    reader.state = "busy";
    reader.job = job;
    // A read keeps the node running until it's answered. An idle process doesn't.
    reader.process.ref();
    reader.process.channel?.ref();
    job.cancelTimer = clock.after(limits.readMsMax, () => stop(job, tooLong(limits.readMsMax)));
    const textKeys = (options.textKeys?.all() ?? []).map(({ id, bytes }) => ({ id, bytes: [...bytes] }));
    tell(reader, { read: job.read, textKeys });
  }

  function rest(reader: Reader): void {
    reader.state = "idle";
    reader.process.unref();
    reader.process.channel?.unref();
    reader.cancelIdle = clock.after(limits.idleMsMax, () => end(reader));
  }

  /** Answers a read with an error and ends its process. */
  function stop(job: Job, error: Unavailable): void {
    waiting.delete(job.caller, job);
    job.failed(error);
    const reader = [...readers].find((each) => each.job === job);
    if (reader === undefined) return;
    log("warn", "stopped a long read", { operation: job.read.operation, reason: error.message });
    end(reader);
  }

  function end(reader: Reader): void {
    reader.cancelIdle();
    reader.state = "ending";
    reader.process.kill("SIGKILL");
  }

  function start(): Reader {
    const { child, ended } = startProcess(program, {
      flags: [`--max-old-space-size=${limits.heapMebibytesMax}`],
      prints: true,
    });
    const gone = Promise.withResolvers<void>();
    const reader: Reader = {
      process: child,
      gone: gone.promise,
      state: "idle",
      job: null,
      cancelIdle: () => {},
    };
    readers.add(reader);
    void ended.then((how) => {
      readers.delete(reader);
      reader.cancelIdle();
      if (reader.state !== "ending")
        log("error", "a process for long reads ended unexpectedly", {
          how,
          operation: reader.job?.read.operation ?? null,
        });
      reader.job?.failed(new Unavailable("This request stopped unexpectedly. Try again."));
      gone.resolve();
      handOut();
    });
    child.on("message", (message: FromReader) => {
      const { job } = reader;
      if (job === null || reader.state !== "busy") return;
      reader.job = null;
      rest(reader);
      if ("answer" in message) job.answered(message.answer);
      else job.failed(thrownAgain(message.failure, message.stack));
      handOut();
    });
    tell(reader, { open: { source, slicesModule } });
    return reader;
  }

  return {
    read,
    processes: () => [...readers].flatMap(({ process: { pid } }) => (pid === undefined ? [] : [pid])),
    async close() {
      closed = true;
      for (const job of waiting.clear()) job.failed(stopping());
      const going = [...readers];
      for (const reader of going) {
        reader.job?.failed(stopping());
        // Keeps the node running until this process has ended, which the `await` below waits for.
        reader.process.ref();
        end(reader);
      }
      await Promise.all(going.map(({ gone }) => gone));
    },
  };
}

function tell(reader: Reader, message: ToReader): void {
  reader.process.send(message);
}

/** Recreates the process's error here. */
function thrownAgain(failure: Failure, stack: string | null): Error {
  if (failure.kind === "unavailable")
    return new Unavailable(
      failure.message,
      failure.retryAfterMs === null ? {} : { retryAfterMs: failure.retryAfterMs },
    );
  return failure.kind === "bug" ? new Error(`a heavy read failed: ${stack}`) : refusalOf(failure);
}

function tooLong(readMsMax: number): Unavailable {
  return new Unavailable(
    `This took longer than ${readMsMax / 1_000} seconds and was stopped. Ask for less at a time, or try again later.`,
    { retryAfterMs: 10_000 },
  );
}

function crowded(): Unavailable {
  return new Unavailable("Too many long requests are running. Try again in a moment.", {
    retryAfterMs: 5_000,
  });
}

function stopping(): Unavailable {
  return new Unavailable("This node is stopping. Try again in a moment.");
}

function abandoned(): Unavailable {
  return new Unavailable("No one is waiting for this request anymore.");
}
