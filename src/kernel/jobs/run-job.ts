/** Calls a job's `run`, in the process that holds its lease or in a helper of that process. */

import { setImmediate as nextTurn } from "node:timers/promises";
import type { Clock } from "#base/clock.ts";
import type { JsonObject, Serializable } from "#base/json.ts";
import { asCaller, background } from "#engines/caller.ts";
import type { Store } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { AnyNodeRun, Job, JobRun } from "../declare/job.ts";
import type { Services } from "../declare/services.ts";
import type { Claim } from "./messages.ts";

/** An attempt that is ready to run. It's all JSON. */
export interface PlannedJob extends Claim {
  /** The position in the store that the job's reads must include. */
  readonly position: number;
}

/** What a running job tells the holder of its lease. */
export interface JobReports {
  /** Commits the next chunk, and returns the position after it. */
  save(chunk: JsonObject): Promise<number>;
  progress(fraction: number, sentence: string): void;
  /** It has read something, so it isn't stuck. */
  alive(): void;
}

/** Runs a job for any node in another process. Returns null if none can take it now. */
export type JobHost = (
  planned: PlannedJob,
  reports: JobReports,
  signal: AbortSignal,
) => Promise<Serializable> | null;

export interface JobEnvironment {
  readonly store: Pick<Store, "read">;
  readonly clock: Clock;
  readonly services: Services;
  readonly signal: AbortSignal;
  /** Only for jobs on the leader. */
  readonly write?: JobRun<never, unknown>["write"];
}

/** Returns the job's result, or throws what it throws. */
export async function runJob(
  job: Job,
  { jobId, input, attempt, chunksSaved, position, owner }: PlannedJob,
  reports: JobReports,
  { store, clock, ...given }: JobEnvironment,
): Promise<Serializable> {
  let atLeast = position;
  const run: AnyNodeRun<never, unknown, JsonObject> = {
    ...given,
    jobId,
    input: job.inputSchema.parse(input),
    attempt,
    chunksSaved,
    now: clock.now(),
    async read(work) {
      await ownTurn();
      reports.alive();
      return (await store.read((database) => work(tablesOf(database)), { atLeast })).value;
    },
    async save(chunk) {
      atLeast = await reports.save(chunk);
    },
    progress: reports.progress,
  };
  return asCaller(owner ?? background, () => job.run(run as never));
}

let lastTurn: Promise<void> = Promise.resolve();

/** A read never yields. So each job's read gets its own turn of the event loop, and requests run in between. */
function ownTurn(): Promise<void> {
  lastTurn = lastTurn.then(() => nextTurn());
  return lastTurn;
}
