import assert from "node:assert/strict";
import { test } from "node:test";
import { ManualClock } from "./clock.ts";
import { pauseMsMax, watchPauses } from "./pauses.ts";

test("a request that is read right after a pause counts from its start, and a later one doesn't", () => {
  const clock = new ManualClock();
  const earliestArrival = watchPauses(clock);
  const waitedMs = () => clock.now() - earliestArrival(clock.now());
  clock.advance(60_000);
  assert.equal(waitedMs(), 0, "an idle process hasn't paused");
  clock.skipTo(clock.now() + 5_000);
  assert.deepEqual([waitedMs(), waitedMs()], [5_000, 5_000]);
  clock.skipTo(clock.now() + 2_000);
  assert.equal(waitedMs(), 7_000, "two pauses in a row are one");
  clock.advance(1_000);
  assert.equal(waitedMs(), 0);
  clock.skipTo(clock.now() + 3_600_000);
  assert.equal(waitedMs(), pauseMsMax, "a laptop that wakes up doesn't turn back the time");
});
