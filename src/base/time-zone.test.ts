import assert from "node:assert/strict";
import { test } from "node:test";
import { isTimeZone, zonedAt } from "./time-zone.ts";

test("old names that only Intl knows still have their clock changes", () => {
  const offsetsOf = (name: string) => [0, 6].map((month) => zonedAt(Date.UTC(2027, month), name).offset);
  for (const name of ["PST", "US/Pacific-New", "america/los_angeles"])
    assert.deepEqual(offsetsOf(name), ["-08:00", "-07:00"], name);
  assert.deepEqual(offsetsOf("IST"), ["+05:30", "+05:30"]);
});

test("offsets, and names that Temporal can't calculate with, aren't time zones", () => {
  assert.deepEqual(["Europe/Vienna", "+01:00", "Nowhere", "SystemV/PST8PDT"].filter(isTimeZone), [
    "Europe/Vienna",
  ]);
});
