/** The dates of one student, as docs/reference/dates.md promises them. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { dayMs, minuteMs } from "#base/time-units.ts";
import type { Dates } from "#contributions/assigned.ts";
import { afterClosingMs } from "#kernel/access/result-hold.ts";
import type { ActivityRow, ExtensionRow } from "../tables.ts";
import { closedForAllAt, shownDates, shownFrom, termsOf } from "./dates.ts";
import { activityWith, day, essay, extensionWith, quiz } from "./fixtures.ts";

type Days = readonly [opens: number | null, due: number | null, closes: number | null];

const instant = (number: number | null) => (number === null ? null : day(number));
const dates = ([opens, due, closes]: Days): Dates => ({
  opensAt: instant(opens),
  dueAt: instant(due),
  closesAt: instant(closes),
});
function columns(days: Days) {
  const { opensAt, dueAt, closesAt } = dates(days);
  return { opens_at: opensAt, due_at: dueAt, closes_at: closesAt };
}

test("an extension only ever widens a student's window", () => {
  const table: [string, everyone: Days, extension: Days, theirs: Days, isExtended: boolean][] = [
    ["a later due date", [1, 7, 9], [null, 8, null], [1, 8, 9], true],
    ["a due date after it closes", [1, 7, 9], [null, 12, null], [1, 12, 12], true],
    ["a later closing date", [1, 7, 9], [null, null, 12], [1, 7, 12], true],
    ["an earlier start", [1, 7, 9], [0, null, null], [0, 7, 9], false],
    ["everyone's dates have moved past it", [1, 14, 16], [2, 8, 12], [1, 14, 16], false],
    ["everyone's dates were removed", [null, null, null], [2, 8, 12], [null, null, null], false],
  ];
  for (const [about, everyone, extension, theirs, isExtended] of table) {
    const terms = termsOf(essay, activityWith(columns(everyone)), [], [extensionWith(columns(extension))]);
    assert.deepEqual([terms.dates, terms.isExtended], [dates(theirs), isExtended], about);
  }
});

test("a student in two sections gets the widest dates, but only the later of two separate sittings", () => {
  const datesIn = (kind: typeof quiz, one: Days, other: Days) =>
    termsOf(kind, activityWith({ due_at: null }), [dates(one), dates(other)], []).dates;
  assert.deepEqual(datesIn(essay, [1, 2, 3], [4, 5, 6]), dates([1, 5, 6]));
  assert.deepEqual(datesIn(quiz, [1, null, 5], [4, null, 6]), dates([1, null, 6]));
  assert.deepEqual(datesIn(quiz, [1, null, 4], [4, null, 6]), dates([4, null, 6]));
});

test("extra time moves the closing date of timed work", () => {
  const own = extensionWith;
  const inCourse = (given: Partial<ExtensionRow>) => extensionWith({ ...given, scope_id: "course" });
  const doubled = inCourse({ time_percent: 200 });
  const limited = { time_limit_minutes: 30 };
  const openFor = (ms: number) => ({ opens_at: day(1), closes_at: day(1) + ms });
  const table: [string, Partial<ActivityRow>, ExtensionRow[], addedMinutes: number][] = [
    ["the course's factor", limited, [doubled], 30],
    ["the quiz's factor replaces it", limited, [doubled, own({ time_percent: 150 })], 15],
    ["minutes add up", limited, [inCourse({ extra_minutes: 5 }), own({ extra_minutes: 10 })], 15],
    ["part of a minute is rounded up", { time_limit_minutes: 25 }, [own({ time_percent: 125 })], 7],
    ["no time limit, and open for a day", openFor(dayMs), [doubled], 24 * 60],
    ["no time limit, and open for longer", openFor(dayMs + minuteMs), [doubled], 0],
    ["an extension for another quiz", limited, [own({ scope_id: "other", extra_minutes: 10 })], 0],
  ];
  for (const [about, given, extensions, added] of table) {
    const activity = activityWith({ due_at: null, ...given });
    const terms = termsOf(quiz, activity, [], extensions);
    const closesAt = (activity.closes_at ?? 0) + added * minuteMs;
    assert.deepEqual([terms.addedMinutes, terms.dates.closesAt], [added, closesAt], about);
  }
  const untimed = termsOf(essay, activityWith(), [], [inCourse({ extra_minutes: 5 })]);
  assert.deepEqual(untimed.dates, dates([1, 7, 9]));
});

test("ending work closes it for everyone, whatever their dates", () => {
  const ended = activityWith({ ended_at: day(5) });
  assert.deepEqual(shownDates(quiz, ended, dates([1, null, 12])), dates([1, 5, 5]));
  assert.deepEqual(shownDates(quiz, ended, dates([1, null, 3])), dates([1, 3, 3]));
});

test("results that wait for the closing date wait for the last student, unless they're released", () => {
  const table = [
    ["after_close", [7, 12], null, day(12) + afterClosingMs],
    ["after_close", [7, 12], 8, day(8)],
    ["after_close", [7, null], null, Infinity],
    ["after_close", [], null, Infinity],
    ["on_release", [7], null, Infinity],
    ["on_release", [7], 8, day(8)],
    ["never", [7], 8, Infinity],
  ] as const;
  for (const [release, closings, released, from] of table) {
    const all = closings.map((closes) => dates([1, null, closes]));
    const shown = shownFrom(release, { released_at: instant(released) }, () =>
      closedForAllAt(all, (at) => at + afterClosingMs),
    );
    assert.equal(shown, from, JSON.stringify({ release, closings, released }));
  }
});
