/**
 * The process for long reads. It's told once where the store is, then answers one read after another. It only has the
 * keys for encrypted texts, changes nothing, and can be stopped at any time.
 */

import { endWithParent } from "#base/workers/process.ts";
import { fixedKeys } from "#engines/encryption/keys.ts";
import { type Failure, toFailure } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import { withTextKeys } from "#kernel/encryption/encrypted-texts.ts";
import type { CallAnswer } from "#kernel/run/call.ts";
import { answerRead, type PlannedRead, type ReadDependencies } from "#kernel/run/read.ts";
import { createRegistry } from "#kernel/run/registry.ts";
import { waitForTables } from "#kernel/run/waiting-slices.ts";
import { actorOfSession } from "#slices/identity/api.ts";
import { openStoreToRead, type ReadSource } from "./read-store.ts";

/** The first message: the store, and the module with the `slices` to read from. */
export interface Opening {
  readonly source: ReadSource;
  readonly slicesModule: string;
}

/** The keys come with each read, because a rotation can add one at any time. */
interface Reading {
  readonly read: PlannedRead;
  readonly textKeys: readonly { readonly id: string; readonly bytes: readonly number[] }[];
}

export type ToReader = { readonly open: Opening } | Reading;

export type FromReader =
  | { readonly answer: CallAnswer }
  /** `stack` shows where a bug is, for the log. */
  | { readonly failure: Failure; readonly stack: string | null };

type Answering = (reading: Reading) => Promise<CallAnswer>;

// Stopping a node may signal all its processes. The parent first finishes its requests, then ends this one.
process.on("SIGINT", () => {});
process.on("SIGTERM", () => {});
process.on("disconnect", () => process.exit());

let opening: Promise<Answering> | null = null;
process.on("message", (message: ToReader) => {
  if ("open" in message) opening = open(message.open);
  else if (opening !== null) void respond(opening, message);
});

async function respond(opened: Promise<Answering>, reading: Reading): Promise<void> {
  // If the store can't be opened, the process ends with the reason on standard error.
  const answering = await opened;
  process.send?.(await outcomeOf(answering(reading)));
}

async function outcomeOf(answering: Promise<CallAnswer>): Promise<FromReader> {
  try {
    return { answer: await answering };
  } catch (error) {
    const failure = toFailure(error);
    const stack = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { failure, stack: failure.kind === "bug" ? stack : null };
  }
}

async function open({ source, slicesModule }: Opening): Promise<Answering> {
  await endWithParent();
  const { slices } = (await import(slicesModule)) as { readonly slices: readonly Slice[] };
  const registry = createRegistry(slices);
  const waiting = waitForTables(slices);
  const reader = await openStoreToRead(source);
  return async ({ read, textKeys }) => {
    const operation = registry.byName(read.operation);
    if (operation?.kind !== "read")
      throw new Error(`${read.operation} is not a read of this process's slices`);
    const keys = fixedKeys(textKeys.map(({ id, bytes }) => ({ id, bytes: Uint8Array.from(bytes) })));
    const store: ReadDependencies["store"] = {
      read: (work, options) =>
        reader.read((database) => waiting.run(database, () => work(withTextKeys(database, keys))), options),
    };
    return answerRead(
      { store, authenticator: { actorOf: actorOfSession }, slices: waiting.slices },
      operation,
      read,
    );
  };
}
