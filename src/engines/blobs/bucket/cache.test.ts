import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { Readable } from "node:stream";
import { test } from "node:test";
import { ManualClock } from "#base/clock.ts";
import { temporaryFolder } from "#engines/store/sqlite/test-store.ts";
import { inUseMs, openFileCache } from "./cache.ts";

test("the cache loads a file once, and drops the least recently used ones that no one is about to open", async (t) => {
  const clock = new ManualClock();
  const cache = await openFileCache({ parent: temporaryFolder(t), bytesMax: 20_000, clock });
  let loads = 0;
  const fetch = (name: string) =>
    cache.load(name, async () => {
      loads++;
      return Readable.from([Buffer.alloc(10_000)]);
    });
  await Promise.all([fetch("a"), fetch("a")]);
  await fetch("b");
  clock.advance(inUseMs);
  await fetch("a");
  await fetch("c");
  assert.equal(loads, 3);
  assert.equal(cache.find("b"), null);
  await fetch("d");
  assert.equal((await readdir(cache.folder)).length, 3);
});
