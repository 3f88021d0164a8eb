import assert from "node:assert/strict";
import { test } from "node:test";
import { instantText, shortInstantText } from "./instant-text.ts";

const due = Date.UTC(2026, 11, 23, 23, 59);

test("a due time is on the reader's clock, with the course's in brackets where it differs", () => {
  for (const [own, course, shown] of [
    ["Europe/Berlin", "Europe/Berlin", "Thu, 24 Dec 2026, 00:59 CET"],
    ["Europe/Berlin", "Europe/Vienna", "Thu, 24 Dec 2026, 00:59 CET"],
    ["America/New_York", "UTC", "Wed, 23 Dec 2026, 18:59 GMT-5 (23:59 UTC)"],
    ["Asia/Tokyo", "UTC", "Thu, 24 Dec 2026, 08:59 GMT+9 (Wed, 23:59 UTC)"],
    ["UTC", undefined, "Wed, 23 Dec 2026, 23:59 UTC"],
  ] as const) {
    const clocks = { own, ...(course === undefined ? {} : { course }), locale: "en-GB" };
    assert.equal(instantText(due, clocks).replaceAll("\u202f", " "), shown);
  }
});

test("hours of the twelve-hour clock have no leading zero", () => {
  const text = instantText(Date.UTC(2026, 0, 5, 9, 5), { own: "UTC", locale: "en-US" });
  assert.equal(text.replaceAll("\u202f", " "), "Mon, Jan 5, 2026, 9:05 AM UTC");
});

test("the short form only has the year and the zone where they're needed", () => {
  const clocks = { own: "Europe/Berlin", locale: "en-GB" };
  assert.match(shortInstantText(due, clocks, due), /^Thu,? 24 Dec, 0?0:59$/);
  assert.match(shortInstantText(due, { ...clocks, course: "UTC" }, 0), /^Thu,? 24 Dec 2026, 0?0:59 CET$/);
});
