import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs } from "#base/time-units.ts";
import { startedDaysAgo } from "./history/class.ts";
import { termsAround } from "./terms.ts";

test("on any day, the current term holds the demo's history and its ten weeks of lectures", () => {
  for (let now = Date.UTC(2031, 0, 1); now < Date.UTC(2033, 0, 1); now += dayMs) {
    const { current, next } = termsAround(now);
    assert(Date.parse(current.firstDay) < now - startedDaysAgo * dayMs);
    assert(Date.parse(current.lastDay) >= now + 70 * dayMs);
    assert(current.lastDay < next.firstDay);
    assert.notEqual(current.name, next.name);
  }
});

test("a term is named after the season", () => {
  const days = ["2030-11-30", "2030-12-01", "2031-02-28", "2031-03-01", "2031-07-01"];
  assert.deepEqual(
    days.map((day) => termsAround(Date.parse(day)).current.name),
    ["Autumn 2030", "Winter 2030/31", "Winter 2030/31", "Spring 2031", "Summer 2031"],
  );
});
