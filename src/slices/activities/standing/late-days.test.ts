/** How a student's late days are spent, as docs/teach/grades.md promises. */

import assert from "node:assert/strict";
import { test } from "node:test";
import { cellWith, day, extensionWith, type Given, situationWith } from "./fixtures.ts";
import { type Candidate, spendLateDays } from "./late-days.ts";
import { standingOf } from "./standing.ts";

type Work = Omit<Candidate, "id">;

const tenPercentADay = (days: number) => 10 * days;
const halfOff = (days: number) => (days > 0 ? 50 : 0);

/** Work that is due in this week of the term, was submitted `days` late, and has earned all of its 10 points. */
function late(week: number, days: number, given: Given = {}, deduction = tenPercentADay): Work {
  const percentAfter = (lateDays: number) => deduction(Math.max(0, days - lateDays));
  const activity = { due_at: day(7 * week), closes_at: null };
  const facts = { is_submitted: true, hundredths: 1000 - 10 * percentAfter(0), released_at: 0 };
  const standing = standingOf(situationWith({ activity, facts, ...given }), "own", day(60));
  const hundredthsAfter = (lateDays: number) =>
    standing.hundredths === null ? null : 1000 - 10 * percentAfter(lateDays);
  return { standing, work: { days, percentAfter, hundredthsAfter } };
}

/** What a student with three late days gets for each of `works`, and how many days they have left. */
function spend(works: readonly Work[], daysEach: number | null = null) {
  const candidates = works.map((work, at) => ({ ...work, id: `work ${at}` }));
  const after = spendLateDays({ days: 3, daysEach }, candidates);
  const standings = candidates.map(({ id }) => after.get(id) ?? assert.fail(id));
  return {
    points: standings.map(({ hundredths }) => hundredths && hundredths / 100),
    left: standings[0]?.lateDays?.left,
  };
}

test("late days are spent in the order of due dates, where they gain something", () => {
  const ungraded = { facts: { is_submitted: true } };
  const extended = { extensions: [extensionWith({ due_at: day(21) })] };
  const excused = { ...ungraded, cell: cellWith({ excused: true }) };
  const table: [string, Work[], points: (number | null)[], left: number][] = [
    ["work that is on time takes none", [late(1, 0), late(2, 1)], [10, 10], 2],
    ["they run out", [late(1, 2), late(2, 2), late(3, 2)], [10, 9, 8], 0],
    ["the order of the list doesn't matter", [late(3, 2), late(1, 2), late(2, 2)], [8, 10, 9], 0],
    ["neither does the order of grading", [late(1, 2, ungraded), late(2, 2)], [null, 9], 0],
    ["the student's own due dates do", [late(1, 2, extended), late(2, 2)], [9, 10], 0],
    ["excused work takes none", [late(1, 2, excused), late(2, 2)], [null, 10], 1],
    ["too few to avoid a fixed deduction", [late(1, 4, {}, halfOff), late(2, 2)], [5, 10], 1],
    ["just enough to avoid it", [late(1, 3, {}, halfOff), late(2, 2)], [10, 8], 0],
  ];
  for (const [about, works, points, left] of table) assert.deepEqual(spend(works), { points, left }, about);
});

test("one assignment takes no more than the course allows for each", () => {
  assert.deepEqual(spend([late(1, 3), late(2, 1)], 1), { points: [8, 10], left: 1 });
});

test("late days don't change a grade that was entered in the gradebook", () => {
  assert.deepEqual(spend([late(1, 2, { cell: cellWith({ hundredths: 600 }) })]).points, [6]);
});
