import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { type Clock, systemClock } from "#base/clock.ts";
import { createMemoryBus, type MemoryBus } from "#engines/bus/memory.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import { hasIndexFile } from "#engines/text-index/snapshot.ts";
import { copyIndex, serveIndexCopies } from "./index-copy.ts";

const hastyClock: Clock = {
  ...systemClock,
  after: (delayMs, action) => systemClock.after(delayMs / 10, action),
};
const entries = Array.from({ length: 300 }, (_, at) => ({
  place: `${at}`,
  title: "Stars",
  heading: "",
  body: `star${at} `.repeat(150),
}));

/** A node with an index of several chunks, and a new one. `arrives` decides about each chunk that is sent. */
async function twoNodes(t: TestContext, arrives: (number: number) => boolean) {
  const parent = await mkdtemp(join(tmpdir(), "lyceum-index-copy-"));
  const buses = new Map<string, MemoryBus>();
  let chunks = 0;
  const node = (name: string, clock: Clock) => {
    const bus = createMemoryBus(name, (other, envelope) => {
      if ((envelope[2] as { type?: string }).type !== "chunk" || arrives(++chunks))
        buses.get(other)?.receive(envelope);
    });
    buses.set(name, bus);
    return { folder: join(parent, name), bus, clock, log: () => {} };
  };
  const [old, fresh] = [node("old", systemClock), node("new", hastyClock)];
  const [index, copy] = [openTextIndex(old), openTextIndex(fresh)];
  await index.startOver(1);
  await index.apply(
    [{ change: "replace", kind: "page", sourceId: "a", part: "", audiences: ["all"], entries }],
    7,
  );
  const stopServing = serveIndexCopies(old);
  // The clock's timers don't keep the process running.
  const running = setInterval(() => {}, 1_000);
  t.after(async () => {
    clearInterval(running);
    await Promise.all([stopServing(), index.close(), copy.close()]);
    await rm(parent, { recursive: true });
  });
  return { index, copy, fresh };
}

test("a copy survives a lost chunk and a node that doesn't answer, and has the position of the original", async (t) => {
  const { index, copy, fresh } = await twoNodes(t, (number) => number !== 2);
  assert.ok(await copyIndex(["crashed", "old"], fresh));
  assert.equal(await copy.position(1), 7);
  assert.equal((await copy.status()).entries, (await index.status()).entries);
});

test("a copy that breaks off leaves nothing behind", async (t) => {
  const { fresh } = await twoNodes(t, (number) => number === 1);
  assert.equal(await copyIndex(["old"], fresh), false);
  assert.deepEqual([hasIndexFile(fresh.folder), readdirSync(join(fresh.folder, "copies"))], [false, []]);
});
