/** One attempt at a job: runs it, renews its lease while it's alive, and reports how it ended. */

import type { JsonObject, Serializable } from "#base/json.ts";
import { NoDiskSpace, Unavailable } from "#engines/errors.ts";
import { bucketsFor, histogram } from "#engines/telemetry/measurements.ts";
import { startTrace } from "#engines/telemetry/spans.ts";
import { passes } from "../cluster/failover.ts";
import { FinalFailure, type Job, NotYet } from "../declare/job.ts";
import type { Log } from "../declare/log.ts";
import type { Services } from "../declare/services.ts";
import { type StepDependencies, stepsOf } from "../declare/step.ts";
import { heldJob, leaseMs } from "./leases.ts";
import type { Claim, Dispatch, JobAnswer, JobRequest, Lease, Progress } from "./messages.ts";
import type { JobHost, JobReports } from "./run-job.ts";
import { runJob } from "./run-job.ts";

/** How often progress is written, at most, and how long a report waits before it's sent again. */
const heartbeatMs = 500;
const renewEveryMs = leaseMs / 4;
const sentenceLengthMax = 200;

const recordAttempt = histogram<"name" | "outcome">(
  "job_duration_seconds",
  "Attempts at jobs on this node. The outcome is ok, failed or interrupted.",
  bucketsFor.longWork,
);

/** The attempt ended through no fault of the job. */
class Interrupted extends Error {
  override readonly name = "Interrupted";
}

export interface AttemptOptions extends StepDependencies {
  readonly dispatch: Dispatch;
  /** The position of the dispatcher's newest answer. This node's own copy can be behind it. */
  readonly position: () => number;
  /** Called when the work is done and its result is on the way. */
  readonly onFinishing: () => void;
  /** Leaves this kind of job to the other nodes for a while. */
  readonly pause: (job: Job, ms: number) => void;
  readonly jobHost?: JobHost | undefined;
  readonly services: Services;
  readonly log: Log;
}

export class Attempt {
  readonly job: Job;
  readonly lease: Lease;
  /** Resolves when the end is reported, or can't be. Never rejects. */
  readonly ended: Promise<void>;
  /** The work is done, and only the commit is left. */
  isFinishing = false;
  readonly #options: AttemptOptions;
  readonly #abort = new AbortController();
  readonly #aborted = Promise.withResolvers<never>();
  #aliveAt: number;
  #renewedAt: number;
  #isRenewing = false;
  #outcome: "ok" | "failed" | "interrupted" = "interrupted";
  #unsentProgress: Progress | null = null;
  #cancelHeartbeat: () => void;

  constructor(job: Job, claim: Claim, options: AttemptOptions) {
    this.job = job;
    this.lease = { jobId: claim.jobId, fence: claim.fence };
    this.#options = options;
    this.#aliveAt = options.clock.monotonic();
    this.#renewedAt = this.#aliveAt;
    this.#cancelHeartbeat = options.clock.after(heartbeatMs, () => this.#heartbeat());
    this.ended = this.#observed(claim).finally(() => this.#cancelHeartbeat());
  }

  /** Stops the job. If it's still ours, it goes back to the queue and the attempt doesn't count. */
  interrupt(): void {
    this.#stop(new Interrupted("The job was canceled or taken over, or its node is shutting down."));
  }

  #stop(error: Error): void {
    this.#aborted.reject(error);
    this.#abort.abort(error);
  }

  async #observed(claim: Claim): Promise<void> {
    const { clock } = this.#options;
    const { name } = this.job;
    const began = clock.monotonic();
    const attributes = { "lyceum.job.id": claim.jobId, "lyceum.job.attempt": claim.attempt };
    const span = startTrace(`job ${name}`, { kind: "consumer", attributes });
    await span.run(() => this.#work(claim));
    recordAttempt({ name, outcome: this.#outcome }, clock.monotonic() - began);
    span.end(this.#outcome === "failed" ? "failed" : undefined);
  }

  async #work(claim: Claim): Promise<void> {
    try {
      const result = await Promise.race([this.#run(claim), this.#aborted.promise]);
      const delivered = this.#deliver({ kind: "finish", lease: this.lease, result: result as JsonObject });
      this.isFinishing = true;
      this.#options.onFinishing();
      await delivered;
      this.#outcome = "ok";
    } catch (error) {
      await this.#failed(claim, error).catch((err: unknown) => {
        // The row still says "running". The next claim finds it abandoned.
        const level = err instanceof Unavailable ? "info" : "error";
        this.#options.log(level, "the end of a job could not be written", { jobId: claim.jobId, err });
      });
    }
  }

  #failed({ jobId, attempt }: Claim, error: unknown): Promise<JobAnswer> {
    const { lease, job } = this;
    const err: unknown = this.#abort.signal.reason ?? error;
    if (err instanceof Interrupted || passes(err)) return this.#deliver({ kind: "giveBack", lease });
    // A node with a full disk fails fastest, so it would take most jobs and use up their attempts. It leaves them to other nodes
    // for a while.
    if (err instanceof NoDiskSpace && job.where === "anyNode") {
      this.#options.log("warn", "this node has too little disk space for a job", { jobId, job: job.name });
      this.#options.pause(job, err.retryAfterMs);
      return this.#deliver({ kind: "giveBack", lease });
    }
    this.#outcome = "failed";
    const isFinal = attempt >= job.attemptsMax || err instanceof FinalFailure;
    if (isFinal || !(err instanceof NotYet))
      this.#options.log(isFinal ? "error" : "warn", "a job failed", { jobId, job: job.name, attempt, err });
    return this.#deliver({
      kind: "fail",
      lease,
      reason: err instanceof Error ? err.message : String(err),
      isFinal,
    });
  }

  async #run(claim: Claim): Promise<Serializable> {
    const { store, clock, services, position, jobHost } = this.#options;
    const { signal } = this.#abort;
    const alive = () => {
      this.#aliveAt = clock.monotonic();
    };
    const personId = typeof claim.input.by === "string" ? claim.input.by : undefined;
    const steps = stepsOf<never>(
      { ...this.#options, causedBy: claim.causedBy, personId },
      async (database) => {
        if ((await heldJob(database, this.lease)) === null) this.interrupt();
        signal.throwIfAborted();
        alive();
      },
    );
    let index = claim.chunksSaved;
    const reports: JobReports = {
      alive,
      save: async (chunk) => {
        alive();
        const { isLost } = await this.#deliver({ kind: "save", lease: this.lease, index: index++, chunk });
        if (isLost) this.interrupt();
        signal.throwIfAborted();
        return position();
      },
      progress: (fraction, sentence) => {
        alive();
        this.#unsentProgress = {
          // `|| 0` turns the NaN from 0 / 0 into 0.
          fraction: Math.min(1, Math.max(0, fraction || 0)),
          sentence: sentence.slice(0, sentenceLengthMax),
        };
      },
    };
    const planned = { ...claim, position: position() };
    const elsewhere = this.job.where === "anyNode" ? jobHost?.(planned, reports, signal) : null;
    return (
      elsewhere ?? runJob(this.job, planned, reports, { store, clock, services, signal, write: steps.write })
    );
  }

  /** Sends a report until a leader takes it, so that an election doesn't cost minutes of work. */
  async #deliver(request: JobRequest): Promise<JobAnswer> {
    const { dispatch, clock } = this.#options;
    for (;;) {
      try {
        return await dispatch(request);
      } catch (error) {
        if (!(error instanceof Unavailable) || this.#abort.signal.aborted) throw error;
      }
      const pause = new Promise<void>((resolve) => clock.after(heartbeatMs, resolve));
      await Promise.race([pause, this.#aborted.promise.catch(() => {})]);
    }
  }

  #heartbeat(): void {
    const { clock } = this.#options;
    const now = clock.monotonic();
    if (now - this.#aliveAt >= this.job.quietMsMax) {
      this.#stop(new Error("The job stopped making progress."));
      return;
    }
    this.#cancelHeartbeat = clock.after(heartbeatMs, () => this.#heartbeat());
    const isDue = this.#unsentProgress !== null || now - this.#renewedAt >= renewEveryMs;
    if (isDue && !this.#isRenewing) void this.#renew(now);
  }

  async #renew(now: number): Promise<void> {
    const progress = this.#unsentProgress;
    this.#isRenewing = true;
    try {
      const { isLost } = await this.#options.dispatch({ kind: "renew", lease: this.lease, progress });
      if (isLost) this.interrupt();
      this.#renewedAt = now;
      if (this.#unsentProgress === progress) this.#unsentProgress = null;
    } catch (cause) {
      // The next heartbeat tries again, until another node may have taken over.
      if (now - this.#renewedAt >= leaseMs)
        this.#stop(new Error("The job's node couldn't renew its lease.", { cause }));
    } finally {
      this.#isRenewing = false;
    }
  }
}
