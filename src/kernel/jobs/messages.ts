/**
 * What a worker asks the dispatcher, and the answer. Every request is safe to send twice. Nodes can run different
 * versions for a while: unknown fields are ignored, and new fields must be optional.
 */
import { z } from "zod";
import { anyJsonObject } from "../declare/json-schemas.ts";

/** Each claim increases the job's fence. Only the holder of the current one can change anything. */
const Lease = z.object({ jobId: z.string(), fence: z.int() });
export type Lease = z.output<typeof Lease>;

const Claim = Lease.extend({
  name: z.string(),
  input: anyJsonObject,
  attempt: z.int(),
  chunksSaved: z.int(),
  /** See `ownerOf` and `causeOf`. */
  owner: z.string().nullable().default(null),
  causedBy: z.string().nullable().default(null),
});
export type Claim = z.output<typeof Claim>;

const Progress = z.object({ fraction: z.number(), sentence: z.string() });
export type Progress = z.output<typeof Progress>;

export const JobRequest = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("claim"),
    worker: z.string(),
    /** The jobs that the worker is running. Any others in its name were lost in a restart or on the way. */
    holding: z.array(z.string()),
    lanes: z.array(z.object({ lane: z.string(), names: z.array(z.string()), free: z.int() })),
  }),
  z.object({ kind: z.literal("renew"), lease: Lease, progress: Progress.nullable() }),
  z.object({ kind: z.literal("save"), lease: Lease, index: z.int(), chunk: anyJsonObject }),
  z.object({ kind: z.literal("finish"), lease: Lease, result: anyJsonObject }),
  z.object({ kind: z.literal("fail"), lease: Lease, reason: z.string(), isFinal: z.boolean() }),
  z.object({ kind: z.literal("giveBack"), lease: Lease }),
]);
export type JobRequest = z.output<typeof JobRequest>;
export type ClaimRequest = Extract<JobRequest, { kind: "claim" }>;

export const JobAnswer = z.object({
  /** The worker's next reads must include this position. */
  position: z.number(),
  claims: z.array(Claim),
  /** The lease had ended, so nothing was changed. */
  isLost: z.boolean(),
});
export type JobAnswer = z.output<typeof JobAnswer>;

/** Commits a request. Throws `Unavailable` if it's worth sending again. */
export type Dispatch = (request: JobRequest) => Promise<JobAnswer>;
