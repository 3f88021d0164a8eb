/**
 * What runs in the background: some work once for the cluster, on the leader, and some on every node, for its own
 * files.
 */

import { hourMs } from "#base/time-units.ts";
import { NotLeader, OutcomeUnknown } from "#engines/errors.ts";
import type { RestoredCopy } from "../access/restored-copy.ts";
import { type Background, createLeaderWork } from "../cluster/leader-work.ts";
import type { Leadership } from "../cluster/leadership.ts";
import type { Log } from "../declare/log.ts";
import type { NodeScheduleRun } from "../declare/node-schedule.ts";
import type { Services } from "../declare/services.ts";
import type { Slice } from "../declare/slice.ts";
import { type StepDependencies, stepsOf } from "../declare/step.ts";
import { fileConversion, oldTextRemoval, textConversions } from "../encryption/conversion.ts";
import { createSubscribers } from "../events/subscribers.ts";
import { type CollectorDependencies, collectSchedule, sweepSchedule } from "../files/collector.ts";
import { keepFilesSchedule } from "../files/keep-files.ts";
import { scrubSchedule } from "../files/scrub.ts";
import { createSchedules, type RestingSchedule, type Schedule } from "../jobs/schedules.ts";
import { createWorker } from "../jobs/worker.ts";
import type { KernelDependencies } from "../kernel.ts";
import type { CallQueue } from "./call-queue.ts";
import { trimSchedule } from "./trim.ts";

/** Work that runs once in the cluster: jobs on any node, and subscribers, trimming and collecting on the leader. */
export async function clusterWork({
  dependencies,
  services,
  leadership,
  restoredCopy,
  callQueue,
}: {
  readonly dependencies: KernelDependencies;
  readonly services: Services;
  readonly leadership: Leadership | null;
  readonly restoredCopy: RestoredCopy;
  readonly callQueue: CallQueue;
}): Promise<Background> {
  const { store, blobs, clock, random, slices } = dependencies;
  const log = leadership === null ? dependencies.log : quietAboutLeaders(dependencies.log);
  const subscribers = slices
    .flatMap((slice) => slice.subscribers ?? [])
    .filter(({ where }) => where === "once");
  const jobs = slices.flatMap((slice) => slice.jobs ?? []);
  const replicas = dependencies.group?.blobs ?? null;
  const follow = () => createSubscribers({ store, subscribers, services, clock, random, log });
  // Before the first command if possible: a new subscriber never gets the events that it missed.
  if (leadership === null || leadership.isLeader)
    await follow()
      .register()
      .catch((error: unknown) => {
        // The leader does this again when it begins its work.
        if (!isAboutLeaders(error)) throw error;
      });

  const peers = dependencies.group?.peers ?? null;
  const worker = createWorker({
    store,
    jobs,
    services,
    clock,
    random,
    log,
    leadership,
    peers,
    restoredCopy,
    callQueue,
    jobHost: dependencies.jobHost,
  });
  const leaderWork = createLeaderWork({
    leadership,
    log,
    async begin() {
      const following = follow();
      await following.register();
      const schedules = createSchedules({
        schedules: [
          oncePerInstant(trimSchedule(store, subscribers, jobs)),
          collectSchedule({ store, blobs, replicas, log }),
          ...(blobs.shared === undefined ? [] : fileCare({ store, blobs, log })),
          ...textConversions(store, slices),
          ...slices
            .flatMap((slice) => scheduled(slice, { store, clock, random }, services))
            .map((schedule) => (schedule.everyMs < cleanUpEveryMsMin ? schedule : oncePerInstant(schedule))),
        ],
        store,
        clock,
        log,
      });
      const work = [following, schedules];
      return {
        start() {
          // Every node seals tokens, but only the leader can create the first key.
          services.tokens.prepare().catch((err: unknown) => log("error", "no key could be made", { err }));
          for (const each of work) each.start();
        },
        async settle() {
          for (const each of [following, worker, schedules]) await each.settle();
        },
        async close() {
          for (const each of work) await each.close();
        },
      };
    },
  });
  return {
    start() {
      leaderWork.start();
      worker.start();
    },
    async settle() {
      await leaderWork.settle();
      if (leadership?.isLeader === false) await worker.settle();
    },
    async close() {
      await worker.close();
      await leaderWork.close();
    },
  };
}

/** Subscribers that write local files, and the care of this node's files. */
export function nodeWork({
  dependencies,
  services,
  leadership,
}: {
  readonly dependencies: KernelDependencies;
  readonly services: Services;
  readonly leadership: Leadership | null;
}): Background {
  const { store, blobs, clock, random, slices } = dependencies;
  const log = leadership === null ? dependencies.log : quietAboutLeaders(dependencies.log);
  const subscribers = slices
    .flatMap((slice) => slice.subscribers ?? [])
    .filter(({ where }) => where !== "once");
  const following = createSubscribers({ store, subscribers, services, clock, random, log });
  const closing = new AbortController();
  const schedules = createSchedules({
    schedules: [
      ...(blobs.shared === undefined ? fileCare({ store, blobs, log }) : []),
      oldTextRemoval(store),
      ...(dependencies.group == null ? [] : [keepFilesSchedule({ store, blobs, clock })]),
      ...slices.flatMap((slice) => nodeSchedulesOf(slice, { services, signal: closing.signal })),
    ],
    store,
    clock,
    log,
  });
  return {
    start() {
      following.start();
      schedules.start();
    },
    async settle() {
      await following.settle();
      await schedules.settle();
    },
    async close() {
      closing.abort();
      await following.close();
      await schedules.close();
    },
  };
}

/** Each node looks after its own files. Shared ones are left to the nodes that run jobs. */
function fileCare(dependencies: CollectorDependencies): readonly Schedule[] {
  return [sweepSchedule(dependencies), scrubSchedule(dependencies), fileConversion(dependencies)];
}

/** A schedule with at least this interval is treated as one that cleans up old data. */
const cleanUpEveryMsMin = hourMs;

/**
 * Skips a cleanup schedule if it has already finished at this very instant. Tests call `settle` often while their clock is
 * stopped, and then nothing gets older.
 */
function oncePerInstant(schedule: RestingSchedule): RestingSchedule {
  let doneAt: number | null = null;
  return {
    ...schedule,
    async run(now, read) {
      const next = now === doneAt ? false : await schedule.run(now, read);
      doneAt = next === false ? now : null;
      return next;
    },
  };
}

function scheduled(
  slice: Slice,
  dependencies: StepDependencies,
  services: Services,
): readonly RestingSchedule[] {
  return (slice.schedules ?? []).map(({ name, everyMs, run }) => {
    const { write } = stepsOf<never>({ ...dependencies, queue: name });
    return { name, everyMs, run: (now, read) => run({ now, services, read, write } as never) };
  });
}

function nodeSchedulesOf(
  { nodeSchedules = [] }: Slice,
  { services, signal }: Pick<NodeScheduleRun, "services" | "signal">,
): readonly RestingSchedule[] {
  return nodeSchedules.map(({ name, everyMs, run, onChange }) => ({
    name,
    everyMs,
    run: (now, read) => run({ now, services, signal, read }),
    onChange: (listener) => onChange?.(services, listener),
  }));
}

/** If work stops because another node became the leader, that isn't an error: the new leader continues it. */
function quietAboutLeaders(log: Log): Log {
  return (level, message, facts) => {
    log(isAboutLeaders(facts?.err) ? "info" : level, message, facts);
  };
}

const isAboutLeaders = (error: unknown) => error instanceof NotLeader || error instanceof OutcomeUnknown;
