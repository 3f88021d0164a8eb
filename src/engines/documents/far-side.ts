/** What all document reader processes share: where the file is, how they send passages, and that they always end. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { endAfter, givenFileDescriptor } from "#base/workers/process.ts";
import type { IndexEntry } from "#engines/text-index/port.ts";
import { TooMuchInside } from "./documents/parts.ts";
import type { Block } from "./passages/blocks.ts";
import { deliverPassages } from "./passages/passages.ts";
import type { ReadOutcome } from "./port.ts";

/**
 * The parent stops its process in time. In case the parent has died, a separate thread does, whatever the library is
 * doing.
 */
export function endInTime(): void {
  endAfter(Number(process.argv[2]) + 1_000);
  process.once("disconnect", () => process.exit());
}

/** Whether to stop reading, so that there is time to send what has been read. */
export function isTimeShort(): boolean {
  return performance.now() > Number(process.argv[2]) / 2;
}

/** Some passages. The next ones follow when the parent asks for them. */
export interface SomePassages {
  readonly kind: "passages";
  readonly passages: readonly IndexEntry[];
}

/** All passages have been sent. */
export type Read = { readonly kind: "read" } & ReadOutcome;

/** Sends passages, and waits until the parent wants more. */
export async function handOver(passages: readonly IndexEntry[]): Promise<boolean> {
  await sendAndWait({ kind: "passages", passages });
  return true;
}

async function sendAndWait(message: SomePassages | OneChunk | InputWanted): Promise<unknown> {
  const reply = once(process, "message");
  process.send?.(message);
  return (await reply)[0];
}

export interface InputWanted {
  readonly kind: "input";
}

/** Asks the reader's `nextInput`. Null when there is no more. */
export async function nextInput<Input>(): Promise<Input | null> {
  return ((await sendAndWait({ kind: "input" })) as { input: Input | null }).input;
}

/** What a slice's own program has found. */
export interface OneChunk {
  readonly kind: "chunk";
  readonly chunk: unknown;
}

/** The `args` of a program for `readWith`. */
export function readerArguments(): string[] {
  return process.argv.slice(5);
}

/** All that a program for `readWith` has to call. It gets the whole file, so limit its size first. */
export function serveReader(read: (bytes: Buffer) => AsyncIterable<unknown>): Promise<void> {
  return serveChunks(() => read(readFileSync(givenFileDescriptor)));
}

/** The same for files that are too large for memory. `read` reads from `givenFileDescriptor` itself. */
export async function serveChunks(read: () => AsyncIterable<unknown>): Promise<void> {
  endInTime();
  try {
    for await (const chunk of read()) await sendAndWait({ kind: "chunk", chunk });
    process.send?.({ kind: "read", hasScans: false, isCut: false } satisfies Read);
  } catch (error) {
    process.send?.(
      error instanceof TooMuchInside
        ? { kind: "tooMuch", reason: error.message }
        : { kind: "broken", reason: String(error) },
    );
  }
}

export async function sendPassages(blocks: Iterable<Block>, outcome: ReadOutcome): Promise<Read> {
  const isWhole = await deliverPassages(blocks, handOver);
  return { kind: "read", ...outcome, isCut: outcome.isCut || !isWhole };
}
