/** Three kinds of jobs in three lanes. Each effect is an event, so one that is committed twice is there twice. */
import { setTimeout as sleep } from "node:timers/promises";
import { z } from "zod";
import { eventType } from "#kernel/declare/event.ts";
import { jobFor } from "#kernel/declare/job.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Slice } from "#kernel/declare/slice.ts";

/** `by` is the Raft role of the node that did the work. */
type Effect = { readonly key: string; readonly by: string };
export const effectHappened = eventType<Effect>("effect.happened");

const chunks = 3;
const job = jobFor<object>()<{ number: number }, Effect, Effect>;

async function work(services: Services, key: string, durationMs: number): Promise<Effect> {
  await sleep(durationMs);
  return { key, by: services.cluster?.view().role ?? "" };
}

// A job can be on the killed node many times in a row.
const common = { inputSchema: z.object({ number: z.int() }), attemptsMax: 100 };

export const trialJobs = [
  job({
    ...common,
    name: "trial.onLeader",
    title: "Work on the leader",
    lane: { name: "onLeader", runningMax: 8 },
    run: ({ input, services }) => work(services, `${input.number}`, 100),
    finish: async ({ emit, result }) => emit(effectHappened, result),
  }),
  job({
    ...common,
    name: "trial.onAnyNode",
    title: "Work on any node, and sometimes fail at first",
    lane: { name: "onAnyNode", runningMax: 6 },
    where: "anyNode",
    async run({ input, services, attempt }) {
      if (failsAtFirst(input.number) && attempt === 1) throw new Error("The first attempt fails.");
      return work(services, `${input.number}`, 300);
    },
    finish: async ({ emit, result }) => emit(effectHappened, result),
  }),
  job({
    ...common,
    name: "trial.inChunks",
    title: "Work on any node, in chunks",
    lane: { name: "inChunks", runningMax: 4 },
    where: "anyNode",
    async run({ input, services, chunksSaved, save, progress }) {
      for (let chunk = chunksSaved; chunk < chunks; chunk++) {
        progress(chunk / chunks, `${chunk} of ${chunks} chunks`);
        await save(await work(services, `${input.number}/${chunk}`, 40));
      }
      return work(services, `${input.number}`, 0);
    },
    save: async ({ emit, chunk }) => emit(effectHappened, chunk),
    finish: async ({ emit, result }) => emit(effectHappened, result),
  }),
];

/** One in ten jobs of the second kind. */
export const failsAtFirst = (number: number) => number % 30 === 1;

/** The effects that the job with this number must have. Numbers go through the kinds in turn. */
export function keysOf(number: number): string[] {
  const length = trialJobs[number % trialJobs.length]?.save === undefined ? 0 : chunks;
  return [`${number}`, ...Array.from({ length }, (_, chunk) => `${number}/${chunk}`)];
}

export const trialSlice: Slice = {
  name: "trial",
  grpcService: "TrialService",
  summary: "Jobs for the proof.",
  operations: [],
  migrations: [],
  tables: {},
  jobs: trialJobs,
};
