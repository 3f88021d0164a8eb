/** Jobs do work that takes too long for a command, or that reaches outside the store. See `jobs/README.md`. */
import type { Kysely } from "kysely";
import type { z } from "zod";
import type { JsonObject, Serializable } from "#base/json.ts";
import { minuteMs } from "#base/time-units.ts";
import type { Services } from "./services.ts";
import type { Step, Steps } from "./step.ts";

/** Thrown by a job when another attempt is useless. The job is parked with this reason. */
export class FinalFailure extends Error {
  override readonly name = "FinalFailure";
}

/** Thrown by a job that waits for other work. It's tried again as after any failure, but that isn't worth a warning. */
export class NotYet extends Error {}

/** Jobs only wait for other jobs in their own lane. */
export interface Lane {
  readonly name: string;
  /** How many of its jobs a node runs at the same time. The last free place is for someone who holds none. */
  readonly runningMax: number;
  /** The default `quietMsMax` of the jobs in this lane. */
  readonly quietMsMax?: number;
  /** Its jobs don't start while a restored school is closed. */
  readonly waitsWhileClosed?: true;
}

/** The lanes that slices share. A slice can also make its own. */
export const lanes = {
  /** Work of a few seconds. */
  quick: { name: "quick", runningMax: 4 },
  mail: { name: "mail", runningMax: 4 },
  /** Thousands of rows: imports, copies, erasures. More at a time would only slow commands down. */
  bulk: { name: "bulk", runningMax: 2 },
  /** Work on documents. Each of these jobs keeps a processor busy. */
  documents: { name: "documents", runningMax: 2 },
  /**
   * Each mostly waits for a chat model or the embedding model. One step can take several calls, and each call waits for
   * its turn. A copy of the school must not send people's work to a model again, or pay for it twice.
   */
  inference: { name: "inference", runningMax: 3, quietMsMax: 30 * minuteMs, waitsWhileClosed: true },
} as const satisfies Record<string, Lane>;

export interface JobType<Input extends JsonObject> {
  /** `<slice>.<verbNoun>`. */
  readonly name: string;
  /** Only for the compiler: the type of the input. */
  readonly input?: Input;
}

export interface EnqueueOptions {
  /** Milliseconds UTC. Default: now. */
  readonly notBefore?: number;
  /** Courses take turns in each lane. Default: the input's `courseId`, if it has one. */
  readonly courseId?: string;
  /** For many jobs with one cause: its id. They take turns as one, instead of with their course or their kind. */
  readonly batchId?: string;
}

export interface Recipient {
  readonly personId: string;
  readonly name: string;
  readonly email: string;
}

interface Run<Tables, Input> extends Pick<Steps<Tables>, "read"> {
  readonly jobId: string;
  readonly input: Input;
  /** The number of attempts, including this one. "Run again" starts at 1. */
  readonly attempt: number;
  readonly now: number;
  readonly services: Services;
  /** Aborted when the job is canceled, taken over or stuck, or the node shuts down. */
  readonly signal: AbortSignal;
  /** Says how far the job is, from 0 to 1. It's cheap, so call it often. Keep personal data out of the sentence. */
  readonly progress: (fraction: number, sentence: string) => void;
}

/** What a job on the leader can use. `write` fails once the job is canceled or taken over. */
export interface JobRun<Tables, Input> extends Run<Tables, Input>, Steps<Tables> {}

/** What a job on any node can use. */
export interface AnyNodeRun<Tables, Input, Chunk> extends Run<Tables, Input> {
  /** How many chunks earlier attempts have saved. Continue after them. */
  readonly chunksSaved: number;
  /** Commits the next chunk through the job's `save`. Await it before you save another. */
  readonly save: (chunk: Chunk) => Promise<void>;
}

type Hook<Tables, Given> = (step: Step<Tables> & Readonly<Given>) => Promise<void>;

interface Spec<Tables, Input, Result> {
  /** `<slice>.<verbNoun>`. It's stored with each job, so it must never change. */
  readonly name: string;
  /** What people see, verb first: "Copy a course". */
  readonly title: string;
  readonly inputSchema: z.ZodType<Input>;
  /** Default: `lanes.quick`. */
  readonly lane?: Lane;
  /** After this many failures, the job is parked. Default: 5. */
  readonly attemptsMax?: number;
  /** An attempt is stuck, and fails, after this long without a read, a write or progress. Default: its lane's, or 5 minutes. */
  readonly quietMsMax?: number;
  /** Starts the job with an empty input, once in each period of this length. Days begin at midnight UTC. */
  readonly everyMs?: number;
  /** Saves the result, exactly once, in the transaction that completes the job. */
  readonly finish?: Hook<Tables, { input: Input; result: Result }>;
  /**
   * Runs in the transaction that parks the job, even if the last attempt ended with its node, or in which an admin
   * cancels it. End here whatever waits for the job. `run` can still follow, after "Run again".
   */
  readonly fail?: Hook<Tables, { input: Input; reason: string; isCanceled: boolean }>;
  /**
   * For half-done work that `fail` can't end, and only this job can finish: whether it still waits. While it does, the
   * parked or canceled job is kept, so that an admin can run it again.
   */
  readonly isAwaited?: (db: Kysely<Tables>, input: Input, jobId: string) => Promise<boolean>;
  /** For emails: who gets it, or null if that is no longer known. It's looked up each time an admin sees the job. */
  readonly recipient?: (db: Kysely<Tables>, input: Input) => Promise<Recipient | null>;
  /**
   * For jobs that reach people outside, such as emails: they wait while a restored school is closed. This is called
   * instead of `run` if the admin decides not to do them.
   */
  readonly discard?: Hook<Tables, { input: Input; reason: string }>;
}

/** A job that mostly writes rows, so it runs where commands run. */
export interface JobSpec<Tables, Input, Result> extends Spec<Tables, Input, Result> {
  readonly where?: "leader";
  /** Works in small steps. Must be harmless when run twice. */
  run(run: JobRun<Tables, Input>): Promise<Result>;
}

/** A job that mostly calculates or waits. It survives a change of leader. */
export interface AnyNodeJobSpec<Tables, Input, Result, Chunk> extends Spec<Tables, Input, Result> {
  readonly where: "anyNode";
  /** The slow part. Must be harmless when run twice. */
  run(run: AnyNodeRun<Tables, Input, Chunk>): Promise<Result>;
  /** Saves one chunk, exactly once. For results that are too large for `finish`, or too expensive to lose. */
  readonly save?: Hook<Tables, { input: Input; chunk: Chunk }>;
}

/** A job without its types. */
export interface Job extends JobType<JsonObject> {
  readonly title: string;
  readonly inputSchema: z.ZodType;
  readonly where: "leader" | "anyNode";
  readonly lane: Lane;
  readonly attemptsMax: number;
  readonly quietMsMax: number;
  readonly everyMs?: number;
  readonly run: (run: never) => Promise<Serializable>;
  readonly save?: (step: never) => Promise<void>;
  readonly finish?: (step: never) => Promise<void>;
  readonly fail?: (step: never) => Promise<void>;
  readonly isAwaited?: (db: never, input: never, jobId: string) => Promise<boolean>;
  readonly recipient?: (db: never, input: never) => Promise<Recipient | null>;
  readonly discard?: (step: never) => Promise<void>;
}

/** Declares a job of a slice. */
export function jobFor<Tables>() {
  return <Input extends JsonObject, Result extends Serializable, Chunk extends Serializable = never>(
    spec: JobSpec<Tables, Input, Result> | AnyNodeJobSpec<Tables, Input, Result, Chunk>,
  ): Job & JobType<Input> => ({
    where: "leader",
    lane: lanes.quick,
    attemptsMax: 5,
    quietMsMax: spec.lane?.quietMsMax ?? 5 * minuteMs,
    ...spec,
  });
}
