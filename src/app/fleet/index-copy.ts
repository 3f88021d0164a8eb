/**
 * A new node copies the search index of a running one. The copy travels over the bus, so nodes need no way to reach each
 * other, and it's never stored anywhere else, where erasing a person couldn't reach it.
 */
import type { FileHandle } from "node:fs/promises";
import type { Clock } from "#base/clock.ts";
import type { Bus } from "#engines/bus/port.ts";
import { installSnapshot, openSnapshot } from "#engines/text-index/snapshot.ts";
import type { Log } from "#kernel/declare/log.ts";

/** The index is sent in chunks of this size, one at a time, so that games and live updates get their turn on the bus. */
const chunkBytes = 512 * 1_024;
const answerMsMax = 2_000;
const attemptsMax = 3;
const waitMs = 50;
/** How many snapshots of the index a node keeps at the same time. Each needs as much disk space as the index. */
const snapshotsMax = 2;
/** A snapshot that isn't asked for any longer is deleted. */
const idleMsMax = 15_000;

type Answer =
  /** `data` is base64. It's empty at the end. */
  | { readonly type: "chunk"; readonly offset: number; readonly data: string }
  /** The snapshot is still being made, or others have their turn. */
  | { readonly type: "wait" }
  | { readonly type: "failed"; readonly reason: string };

export interface IndexCopyOptions {
  readonly folder: string;
  readonly bus: Bus;
  readonly clock: Clock;
  readonly log: Log;
}

const sourceAddress = (node: string) => `${node}/index-source`;

/** Tries these nodes in order, by their names on the bus. Returns whether one has sent its index. */
export async function copyIndex(sources: readonly string[], options: IndexCopyOptions): Promise<boolean> {
  const { folder, clock, log } = options;
  for (const source of sources) {
    const startedAt = clock.monotonic();
    try {
      await installSnapshot(folder, chunksFrom(source, options));
      log("info", "copied the search index from another node", {
        ms: Math.round(clock.monotonic() - startedAt),
      });
      return true;
    } catch (error) {
      log("warn", "couldn't copy the search index from another node", { err: String(error) });
    }
  }
  return false;
}

class CopyFailed extends Error {}

async function* chunksFrom(source: string, { bus, clock }: IndexCopyOptions): AsyncIterable<Uint8Array> {
  const self = `${bus.node}/index-copy-${source}`;
  let onAnswer = (_answer: Answer) => {};
  const stop = bus.listen(self, (answer) => onAnswer(answer as Answer));

  async function ask(offset: number): Promise<Answer> {
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const { promise, resolve } = Promise.withResolvers<Answer | null>();
      onAnswer = (answer) => {
        // The answer to a repeated question can come twice.
        if (answer.type !== "chunk" || answer.offset === offset) resolve(answer);
      };
      const cancel = clock.after(answerMsMax, () => resolve(null));
      bus.send(self, sourceAddress(source), offset);
      const answer = await promise.finally(cancel);
      if (answer !== null) return answer;
    }
    throw new CopyFailed("the other node doesn't answer");
  }

  try {
    for (let offset = 0; ;) {
      const answer = await ask(offset);
      if (answer.type === "failed") throw new CopyFailed(answer.reason);
      if (answer.type === "wait") await new Promise<void>((resolve) => void clock.after(waitMs, resolve));
      else if (answer.data === "") return;
      else {
        const chunk = Buffer.from(answer.data, "base64");
        offset += chunk.length;
        yield chunk;
      }
    }
  } finally {
    stop();
  }
}

interface Snapshot {
  readonly opening: Promise<FileHandle>;
  isSettled: boolean;
  cancelTimer: () => void;
}

/** Sends this node's index to new nodes. Returns a function that stops this. */
export function serveIndexCopies({ folder, bus, clock }: IndexCopyOptions): () => Promise<void> {
  const self = sourceAddress(bus.node);
  const snapshots = new Map<string, Snapshot>();

  function begin(asker: string): void {
    const snapshot: Snapshot = { opening: openSnapshot(folder), isSettled: false, cancelTimer: () => {} };
    snapshots.set(asker, snapshot);
    void Promise.allSettled([snapshot.opening]).then(() => {
      snapshot.isSettled = true;
    });
  }

  async function end(asker: string): Promise<void> {
    const snapshot = snapshots.get(asker);
    snapshots.delete(asker);
    snapshot?.cancelTimer();
    // If the snapshot couldn't be made, the node that asked for it is told elsewhere, so the error is ignored here.
    await snapshot?.opening.then((file) => file.close()).catch(() => {});
  }

  async function answer(asker: string, offset: number): Promise<Answer> {
    if (!snapshots.has(asker) && offset > 0) return { type: "failed", reason: "the copy took too long" };
    if (!snapshots.has(asker) && snapshots.size < snapshotsMax) begin(asker);
    const snapshot = snapshots.get(asker);
    if (snapshot === undefined) return { type: "wait" };
    snapshot.cancelTimer();
    snapshot.cancelTimer = clock.after(idleMsMax, () => void end(asker));
    if (!snapshot.isSettled) return { type: "wait" };
    const file = await snapshot.opening;
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(chunkBytes), 0, chunkBytes, offset);
    if (bytesRead === 0) await end(asker);
    return { type: "chunk", offset, data: buffer.toString("base64", 0, bytesRead) };
  }

  const stop = bus.listen(self, (offset, asker) => {
    void answer(asker, offset as number)
      .catch((error: unknown): Answer => ({ type: "failed", reason: String(error) }))
      .then((said) => bus.send(self, asker, said));
  });
  return async () => {
    stop();
    await Promise.all([...snapshots.keys()].map(end));
  };
}
