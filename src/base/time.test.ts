import assert from "node:assert/strict";
import { test } from "node:test";
import { exactTime, hasCome, hasPassed, ReadClock, startOfToday } from "./time.ts";

test("a read's clock notes the first instant that changes an answer", () => {
  const clock = new ReadClock(100);
  assert.deepEqual([hasCome(100, clock), hasPassed(99, clock), clock.changesAt], [true, true, Infinity]);
  assert.deepEqual([hasCome(300, clock), clock.changesAt], [false, 300]);
  assert.deepEqual([hasPassed(100, clock), hasCome(200, clock), clock.changesAt], [false, false, 101]);
  assert.deepEqual([clock.isExact, exactTime(clock), clock.isExact], [false, 100, true]);
});

test("today ends at the next midnight, also when the clocks change", () => {
  const days = [
    ["2026-10-24T22:00Z", "2026-10-25T23:00Z", "Europe/Vienna"],
    ["2026-10-25T23:00Z", "2026-10-26T23:00Z", "Europe/Vienna"],
    ["2026-09-06T04:00Z", "2026-09-07T03:00Z", "America/Santiago"],
    ["2026-10-25T00:00Z", "2026-10-26T00:00Z", "UTC"],
  ] as const;
  for (const [start, end, timeZone] of days)
    for (const now of [Date.parse(start), Date.parse(end) - 1]) {
      const clock = new ReadClock(now);
      assert.deepEqual(
        [startOfToday(clock, timeZone), clock.changesAt],
        [Date.parse(start), Date.parse(end)],
      );
    }
});
