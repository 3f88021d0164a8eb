/**
 * The worker of a node. It looks for due jobs in the node's own copy of the store, so an idle cluster sends nothing.
 * Then it claims as many as its lanes have room for.
 */

import { sql } from "kysely";
import { assert, present } from "#base/assert.ts";
import { uuidv7 } from "#base/ids.ts";
import { Unavailable } from "#engines/errors.ts";
import type { Peers } from "#engines/peer/port.ts";
import { touches } from "#engines/store/changes.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import type { Background } from "../cluster/leader-work.ts";
import type { Leadership } from "../cluster/leadership.ts";
import type { Job, Lane } from "../declare/job.ts";
import type { Log } from "../declare/log.ts";
import { type Parameter, prepared } from "../declare/prepared.ts";
import type { Services } from "../declare/services.ts";
import type { StepDependencies } from "../declare/step.ts";
import type { EventLogTables } from "../events/event-log-tables.ts";
import type { CallQueue } from "../run/call-queue.ts";
import { createWorkLoop, restMsUntil } from "../run/work-loop.ts";
import { Attempt, type AttemptOptions } from "./attempt.ts";
import { createDispatcher } from "./dispatcher.ts";
import { isAbandoned, runningJobs } from "./leases.ts";
import type { Claim, ClaimRequest } from "./messages.ts";
import { dispatchOnLeader } from "./remote.ts";
import type { JobHost } from "./run-job.ts";
import { createScheduler, discardHeld, nextWorkAt } from "./upkeep.ts";

export interface WorkerOptions extends StepDependencies {
  readonly jobs: readonly Job[];
  readonly services: Services;
  readonly log: Log;
  /** Null with PostgreSQL, where every node writes. */
  readonly leadership: Leadership | null;
  /** Null without other nodes. */
  readonly peers: Peers | null;
  /** Missing for a school that was never restored. */
  readonly restoredCopy?: Pick<RestoredCopy, "closedSince" | "discardBefore">;
  /** Missing on a node with one process. */
  readonly jobHost?: JobHost | undefined;
  /** Missing where no calls are answered. */
  readonly callQueue?: Pick<CallQueue, "isOverloaded">;
}

/** How often to look without a commit while a job is due that this node can't start, such as a paused one. */
const restMs = 1_000;
/** An overloaded node still starts jobs this often, because some send mail that people are waiting for. */
const overloadRestMs = 10_000;

/** Creates the worker. Closing it stops its jobs and returns them to the queue. */
export function createWorker(options: WorkerOptions): Background {
  const { store, clock, log, leadership, peers, restoredCopy } = options;
  const jobs = new Map(options.jobs.map((job) => [job.name, job]));
  assert(jobs.size === options.jobs.length, "no two jobs have the same name");
  const lanes = [...Map.groupBy(options.jobs, (job) => job.lane)];
  assert(new Set(lanes.map(([{ name }]) => name)).size === lanes.length, "no two lanes have the same name");
  const nodeId = leadership?.selfId ?? null;
  // With the node's id, a restarted node finds its old jobs immediately.
  const worker = nodeId ?? uuidv7(clock.now(), options.random);
  const here = createDispatcher({ ...options, jobs, nodeId });
  const dispatch =
    leadership === null || peers === null
      ? here
      : dispatchOnLeader(here, { peers, leadership, cluster: store.cluster, log });
  const enqueueScheduled = createScheduler(options, options.jobs);
  const selectDue = dueQuery(options.jobs);
  const attempts = new Set<Attempt>();
  const pausedUntil = new Map<Job, number>();
  const isPaused = (job: Job) => clock.monotonic() < (pausedUntil.get(job) ?? 0);
  const subscriptions: (() => void)[] = [];
  let position = 0;
  let endedCount = 0;
  let isHeldDiscarded = false;
  let isWaitingForLeader = false;
  let lookedAt = 0;

  const forAttempts: AttemptOptions = {
    ...options,
    position: () => position,
    onFinishing: () => loop.wake(),
    pause: (job, ms) => void pausedUntil.set(job, clock.monotonic() + ms),
    async dispatch(request) {
      const answer = await dispatch(request);
      position = Math.max(position, answer.position);
      return answer;
    },
  };

  const loop = createWorkLoop({
    clock,
    async step() {
      const sinceLookMs = clock.monotonic() - lookedAt;
      if (options.callQueue?.isOverloaded() && sinceLookMs < overloadRestMs) return restMs;
      lookedAt = clock.monotonic();
      const startedAt = clock.now();
      try {
        const hasClaimed = jobs.size > 0 && (await claim());
        isWaitingForLeader = false;
        if (hasClaimed) return 0;
        // While commits keep waking the worker, asking how long it can rest would only add work.
        if (sinceLookMs < restMs) return restMs;
        return restMsUntil(await nextWorkAt(options, options.jobs, startedAt), clock, restMs);
      } catch (err) {
        // `Unavailable` means an election, or a leader that runs the previous version. We retry at a fixed interval, because
        // growing delays would keep jobs waiting after it's over.
        if (!(err instanceof Unavailable)) throw err;
        if (!isWaitingForLeader) log("info", "this node can't claim jobs right now", { reason: err.message });
        isWaitingForLeader = true;
        return restMs;
      }
    },
    failed: (err, retryInMs) => log("error", "the queue of jobs failed", { retryInMs, err }),
  });

  /** Claims what this node can start now. Returns whether to look again immediately. */
  async function claim(): Promise<boolean> {
    const writes = leadership?.isLeader ?? true;
    const isClosed = (restoredCopy?.closedSince() ?? null) !== null;
    const discardBefore = restoredCopy?.discardBefore() ?? null;
    if (writes && discardBefore !== null && !isHeldDiscarded) {
      await discardHeld(options, options.jobs, discardBefore);
      isHeldDiscarded = true;
    }
    if (writes) await enqueueScheduled();
    const request = await look((job) => {
      if (isClosed && job.lane.waitsWhileClosed) return false;
      // Jobs that reach people outside only start where the held ones were discarded first.
      return job.discard === undefined ? writes || job.where === "anyNode" : writes && !isClosed;
    });
    if (request === null) return false;
    const { claims } = await forAttempts.dispatch(request);
    for (const each of claims) begin(each);
    // A claim without lanes has returned abandoned jobs to the queue, unless the leader's clock disagrees.
    return claims.length > 0 || (writes && request.lanes.length === 0);
  }

  /** Stops attempts that have lost their job. Returns what to claim, or null if there is nothing. */
  async function look(mayRun: (job: Job) => boolean): Promise<ClaimRequest | null> {
    const now = clock.now();
    const { value } = await store.read(
      async (database) => ({ running: await runningJobs(database), due: await selectDue(database, { now }) }),
      { atLeast: position },
    );
    const fences = new Map(value.running.map(({ id, fence }) => [id, fence]));
    const own = [...attempts];
    for (const attempt of own)
      if (!attempt.isFinishing && fences.get(attempt.lease.jobId) !== attempt.lease.fence)
        attempt.interrupt();
    const wanted = lanes
      .map(([lane, inLane]) => ({
        lane: lane.name,
        names: inLane
          .filter((job) => value.due.some(({ name }) => name === job.name) && mayRun(job) && !isPaused(job))
          .map(({ name }) => name),
        free: freeIn(lane),
      }))
      .filter(({ names, free }) => names.length > 0 && free > 0);
    const holding = own.map(({ lease }) => lease.jobId);
    const seeker = { worker, holding: new Set(holding), isLeader: leadership?.isLeader ?? false, now };
    const hasWork =
      wanted.length > 0 || value.running.some((row) => isAbandoned(row, jobs.get(row.name), seeker));
    return hasWork ? { kind: "claim", worker, holding, lanes: wanted } : null;
  }

  function freeIn(lane: Lane): number {
    const inLane = [...attempts].filter(({ job }) => job.lane === lane);
    // The end of one job and the claim of the next can share a sync to disk. On PostgreSQL they would conflict.
    const finishing = store.engine === "sqlite" ? inLane.filter(({ isFinishing }) => isFinishing).length : 0;
    return lane.runningMax - inLane.length + Math.min(finishing, lane.runningMax);
  }

  function begin(claimed: Claim): void {
    const attempt = new Attempt(
      present(jobs.get(claimed.name), "we asked for this job"),
      claimed,
      forAttempts,
    );
    attempts.add(attempt);
    void attempt.ended.then(() => {
      attempts.delete(attempt);
      endedCount += 1;
      loop.wake();
    });
  }

  const allEnded = () => Promise.all([...attempts].map(({ ended }) => ended));

  return {
    start() {
      subscriptions.push(store.onChange((changes) => touches(changes, "jobs") && loop.wake()));
      if (leadership !== null) subscriptions.push(leadership.onChange(loop.wake));
      loop.start();
    },
    async settle() {
      // A job that ends while the queue is being read can have enqueued another one, which that read didn't see.
      let endedBefore: number;
      do {
        await allEnded();
        endedBefore = endedCount;
        await loop.settle();
      } while (attempts.size > 0 || endedCount > endedBefore);
    },
    async close() {
      for (const unsubscribe of subscriptions.splice(0)) unsubscribe();
      await loop.close();
      for (const attempt of attempts) attempt.interrupt();
      await allEnded();
    },
  };
}

/**
 * The kinds of jobs of which one is due. It runs often, and stops at the first of each kind. A subquery
 * of its own for each kind would take PostgreSQL far longer to plan than to run.
 */
function dueQuery(jobs: readonly Job[]) {
  const names = jobs.map(({ name }) => sql`(${sql.lit(name)})`);
  return prepared<EventLogTables>()((db, p: Parameter<{ now: number }>) =>
    db
      .selectFrom(sql<{ column1: string }>`(values ${sql.join(names)})`.as("kinds"))
      .select("kinds.column1 as name")
      .where(
        (eb) =>
          eb
            .selectFrom("jobs")
            .select("due_at")
            .where("state", "=", "waiting")
            .whereRef("jobs.name", "=", "kinds.column1")
            .where("due_at", "<=", p("now"))
            // This order makes the database use the index that includes the job's name.
            .orderBy("queue")
            .limit(1),
        "is not",
        null,
      ),
  );
}
