/**
 * Runs groups from a seed. Their network loses, duplicates and reorders messages, and members crash, change and are cut
 * off. There must never be two leaders in a term, or two logs that differ in what is committed. This is the quick check
 * for each change. The simulator (sim/) does it at length and with more kinds of faults.
 */
import assert from "node:assert/strict";
import test from "node:test";
import { isThorough } from "#base/thorough.ts";
import { RandomGroup } from "./testing/random-group.ts";

const seeds = isThorough ? 60 : 20;

test("whatever the network and crashes do, what is committed stays", () => {
  let committed = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const group = new RandomGroup(seed);
    try {
      for (let step = 0; step < 3_000; step++) group.act();
      group.calm();
    } catch (cause) {
      throw new Error(`seed ${seed}: ${cause instanceof Error ? cause.message : cause}`, { cause });
    }
    committed += group.committedCount;
  }
  assert(committed > seeds * 10, `the groups got something done: ${committed} entries`);
});
