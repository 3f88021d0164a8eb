/** What students can rely on, whichever version of the library does the math. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { assertEvery } from "#base/assert-every.ts";
import { dayMs, hourMs } from "#base/time-units.ts";
import { CardRating } from "../schema.ts";
import type { CardReview } from "../stored-values.ts";
import { isDue } from "./deck.ts";
import { loadScheduler } from "./schedule.ts";

const schedule = await loadScheduler();
const evening = Date.parse("2027-03-01T22:00:00Z");

/** The days until a card comes back after the last rating, if each review was on time. */
function daysAfter(ratings: readonly CardRating[], start = evening): number {
  const reviews: CardReview[] = [];
  let dueAt = start;
  for (const rating of ratings) {
    const at = dueAt;
    dueAt = schedule(reviews, at)[rating];
    reviews.push({ at, rating });
  }
  return (dueAt - (reviews.at(-1)?.at ?? start)) / dayMs;
}

test("each better rating puts a card away for longer", () => {
  const days = CardRating.options.map((rating) => daysAfter(["good", rating]));
  assertEvery(days, (each, at) => each > (days[at - 1] ?? 0), days.join());
});

test("the gaps grow while a card is remembered, and shrink when it's forgotten", () => {
  const second = daysAfter(["good", "good"]);
  assert(second > daysAfter(["good"]));
  assert(daysAfter(["good", "good", "again"]) < second);
});

test("a new card comes back within two weeks, and any card within 180 days", () => {
  assert(daysAfter(["easy"]) <= 14);
  assert.equal(daysAfter(["easy", "easy", "easy", "easy", "easy"]), 180);
});

test("students in all time zones get the same gaps", () => {
  const ratings = ["good", "hard", "good"] as const;
  for (const hours of [-14, -5.5, 2, 8])
    assert.equal(daysAfter(ratings, evening + hours * hourMs), daysAfter(ratings));
});

test("a card can be reviewed up to four hours early", () => {
  assert.equal(isDue({ due_at: evening }, evening - 4 * hourMs), true);
  assert.equal(isDue({ due_at: evening }, evening - 4 * hourMs - 1), false);
});
