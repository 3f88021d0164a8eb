/**
 * Background work uses the store in steps: reads on a snapshot, and small transactions with the same tools as commands.
 * Long work is split into many steps, so that commands don't wait.
 */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { Clock } from "#base/clock.ts";
import { createIdSource } from "#base/ids.ts";
import type { JsonObject } from "#base/json.ts";
import type { Random } from "#base/random.ts";
import { type Database, type Store, tablesOf, type WriteTransaction } from "#engines/store/port.ts";
import { appendEvents, type NewEvent } from "../events/event-log.ts";
import { heldBlobs } from "../files/blob-holds.ts";
import type { HeldBlobs } from "../files/held-blobs.ts";
import { enqueueJob } from "../jobs/job-queue.ts";
import type { EventType } from "./event.ts";
import type { EnqueueOptions, JobType } from "./job.ts";

/** A small transaction: at most 512 rows, nothing slow, and safe to run twice. */
export interface Step<Tables> {
  /** The transaction, with the types of the slice's own tables. */
  readonly tx: Kysely<Tables>;
  /** Milliseconds UTC. */
  readonly now: number;
  readonly newId: () => string;
  readonly random: (count: number) => Uint8Array;
  /** Adds an event to the event log in this transaction. Events have ids, not personal data. */
  readonly emit: <Data extends JsonObject>(type: EventType<Data>, data: Data) => void;
  /** Adds a job in this transaction and returns its id. */
  readonly enqueue: <Input extends JsonObject>(
    type: JobType<Input>,
    input: Input,
    options?: EnqueueOptions,
  ) => Promise<string>;
  /** Records which blobs the slice's rows use, so that they aren't deleted. */
  readonly blobs: HeldBlobs;
}

/** Lets background work read and write its slice's tables. */
export interface Steps<Tables> {
  /** Reads on a new snapshot. Do slow work outside of it. */
  read<Result>(work: (db: Kysely<Tables>) => Promise<Result>): Promise<Result>;
  /** Runs a step. It's durable when this resolves. */
  write<Result>(work: (step: Step<Tables>) => Promise<Result>): Promise<Result>;
}

export interface StepDependencies {
  readonly store: Store;
  readonly clock: Clock;
  readonly random: Random;
  /** The jobs that the steps add use this caller's share. */
  readonly causedBy?: string | null;
  /** The person whom histories name for what the steps change. */
  readonly personId?: string | undefined;
  /** For steps that several nodes may take together. See `WriteOptions`. */
  readonly queue?: string | null;
}

/** When a transaction's work happens, and the person whose command or job it is. */
type Occasion = Pick<Step<never>, "now" | "newId"> & { readonly personId?: string | undefined };

const occasions = new WeakMap<Database, Occasion>();

/** For histories that are written deep inside a step, where only its `tx` is at hand. Undefined for any other handle. */
export const occasionOf = (tx: Database): Occasion | undefined => occasions.get(tx);

/** The same step, whose work goes through a wrapper of its transaction. */
export function withHandle<Own extends { readonly tx: Database }>(step: Own, handle: Database): Own {
  occasions.set(handle, present(occasionOf(step.tx), "a step has an occasion"));
  return { ...step, tx: handle };
}

const attempts = new WeakMap<Database, WriteTransaction["attempt"]>();

/** Runs a part of a job's step in a savepoint. If it throws, its writes and events are undone. */
export const attemptIn = <Result>(tx: Database, work: () => Promise<Result>): Promise<Result> =>
  present(attempts.get(tx), "only steps in the background have savepoints")(work);

/** What work in a transaction can use. Its events are collected in `events`. */
export function stepIn<Tables>(
  database: Database,
  source: Occasion &
    Pick<Step<Tables>, "random"> & {
      readonly events: NewEvent[];
      readonly causedBy?: string | null | undefined;
    },
): Step<Tables> {
  const { now, newId, random, events, causedBy } = source;
  occasions.set(database, source);
  return {
    tx: tablesOf<Tables>(database),
    now,
    newId,
    random,
    emit: (type, data) => events.push({ type: type.type, data }),
    enqueue: (type, input, options) =>
      enqueueJob(database, { id: newId(), type, input, now, causedBy, ...options }),
    blobs: heldBlobs(database, now),
  };
}

/** Runs `work` as a step in an open transaction. */
export async function takeStep<Tables, Result>(
  transaction: WriteTransaction,
  {
    clock,
    random,
    nextId,
    causedBy,
    personId,
  }: Omit<StepDependencies, "store"> & { readonly nextId: (now: number) => string },
  work: (step: Step<Tables>) => Promise<Result>,
): Promise<Result> {
  const now = clock.now();
  const events: NewEvent[] = [];
  const step = stepIn<Tables>(transaction.database, {
    now,
    newId: () => nextId(now),
    random: (count) => random.bytes(count),
    events,
    causedBy,
    personId,
  });
  attempts.set(transaction.database, (part) => {
    const { length } = events;
    return transaction.attempt(part).catch((error: unknown) => {
      events.length = length;
      throw error;
    });
  });
  const result = await work(step);
  if (events.length > 0) await appendEvents(transaction, events, now);
  return result;
}

/** The steps of one job. `check` runs first in each transaction, and throws if the job is no longer ours. */
export function stepsOf<Tables>(
  { store, clock, random, causedBy = null, personId, queue = null }: StepDependencies,
  check: (database: Database) => Promise<void> = async () => {},
): Steps<Tables> {
  const nextId = createIdSource(random);
  return {
    async read(work) {
      return (await store.read((database) => work(tablesOf<Tables>(database)))).value;
    },
    async write(work) {
      const { value } = await store.write(
        async (transaction) => {
          await check(transaction.database);
          return takeStep(transaction, { clock, random, nextId, causedBy, personId }, work);
        },
        { queue },
      );
      return value;
    },
  };
}

/** How many rows one step deletes if each can hold a whole essay. Deleted rows go into the log, where an entry has at most 32 MiB. */
export const largeRowsAtOnce = 40;
