/** Replaced work, weights by rank and absences: the guide's examples, and the laws that hold for any gradebook. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { type BareCell, calculator, type Terms } from "./calculation.ts";

/** A column with the student's cell in it. */
type Work = Terms["columns"][number] & BareCell;
type Scheme = Terms["scheme"];

const work = (columnId: string, points: number | null, pointsMax = 100, rest: Partial<Work> = {}): Work => ({
  ...{ columnId, points, pointsMax, categoryId: "exams", counts: true, curve: null, version: 1 },
  ...{ isOverride: false, isReleased: true, isMissing: false, isExcused: false, ...rest },
});
const makeUp = (id: string): Partial<Work> => ({ replaces: { rule: "make_up", activityIds: [id] } });
const ifBetter = (...activityIds: string[]): Partial<Work> => ({
  replaces: { rule: "if_better", activityIds },
});
const exams = { categoryId: "exams", title: "Exams", weight: 55, dropLowest: 0 };
const plain: Scheme = { method: "points", missing: "zero", letters: [], categories: [exams] };
const byRank = (rankWeights: number[], dropLowest = 0): Scheme => ({
  ...plain,
  method: "weighted",
  categories: [{ ...exams, rankWeights, dropLowest }],
});

const calculate = (all: readonly Work[], scheme = plain, absences = 0) =>
  calculator({ scheme, columns: all })(all, null, absences);
const percentOf = (...given: Parameters<typeof calculate>) => calculate(...given).total.percent;

test("the newest make-up takes the original's maximum, even if its grade is lower", () => {
  const { cells, total } = calculate([
    ...[work("a", 95), work("b", 50)],
    ...[work("c", 20, 20, makeUp("a")), work("d", 17, 20, makeUp("a"))],
  ]);
  assert.equal(total.percent, 67.5);
  assert.deepEqual(
    cells.map(({ fate }) => fate),
    ["made_up", "counted", "made_up", "counted"],
  );
  assert.deepEqual(cells[3]?.countsAs, { points: 85, pointsMax: 100 });
});

test("the make-up of a final replaces the make-up of a midterm", () => {
  const { cells, total } = calculate([
    ...[work("midterm", null), work("second midterm", 4, 10, makeUp("midterm"))],
    ...[work("final", null, 100, ifBetter("midterm")), work("second final", 45, 50, makeUp("final"))],
  ]);
  assert.deepEqual([total.percent, cells[1]?.fate, cells[1]?.replacedBy], [90, "replaced", "second final"]);
});

test("a final replaces nothing while the student can't see its make-up", () => {
  const final = work("final", 90, 100, { ...ifBetter("midterm"), hasHiddenMakeUp: true });
  assert.equal(percentOf([work("midterm", 60), final]), 60);
});

test("a final replaces the grade that helps most, and only one that counts", () => {
  const final = work("final", 90, 100, ifBetter("a", "b"));
  assert.equal(percentOf([work("a", 60), work("b", 70), final]), 83.33);
  assert.equal(calculate([work("a", 61), work("b", 6, 10), final]).cells[0]?.fate, "replaced");
  const missed = [work("a", null, 100, { isMissing: true }), work("b", 100), final];
  assert.deepEqual([percentOf(missed), percentOf(missed, { ...plain, missing: "ignored" })], [93.33, 95]);
  assert.equal(percentOf([work("a", 60), work("b", 70), { ...final, counts: false }]), 80);
});

test("work only passes on its own grade, in a chain or a circle", () => {
  const all = [
    work("a", 30, 100, ifBetter("c")),
    work("b", 60, 100, ifBetter("a")),
    work("c", 90, 100, ifBetter("b")),
  ];
  assert.equal(percentOf(all), 80);
});

test("grades are weighted by their rank, with the first weights while some are still to come", () => {
  const all = [work("a", 60), work("b", 45, 50), work("c", 80)];
  const { cells, total } = calculate(all, byRank([25, 20, 10]));
  assert.deepEqual([total.percent, ...cells.map((cell) => cell.rankShare)], [80.91, 18.18, 45.45, 36.36]);
  assert.equal(percentOf(all.slice(0, 2), byRank([25, 20, 10])), 76.67);
  assert.equal(percentOf(all, byRank([2, 1])), 80);
  assert.equal(percentOf([...all, work("extra", 5, 0)], byRank([2, 1], 1)), 88.67);
  assert.equal(percentOf(all, { ...byRank([2, 1]), method: "points" }), 74);
});

test("absences beyond the allowed ones lower the total and its letter, but not an override", () => {
  const letters = Object.entries({ A: 90, B: 0 }).map(([letter, from]) => ({ letter, from }));
  const scheme = { ...plain, letters, absences: { allowed: 3, deductionEach: 2, deductionMax: 5 } };
  const columns = [work("a", 91)];
  assert.deepEqual(
    [3, 4, 5, 9].map((count) => percentOf(columns, scheme, count)),
    [91, 89, 87, 86],
  );
  const { letter, absences, ifNothingMore } = calculate(columns, scheme, 4).total;
  assert.deepEqual(
    [letter, ifNothingMore.percent, absences],
    ["B", 89, { count: 4, deduction: 2, percentBefore: 91 }],
  );
  assert.deepEqual(
    [percentOf([work("a", 1)], scheme, 9), percentOf([work("a", null)], scheme, 9)],
    [0, null],
  );
  assert.equal(calculator({ scheme, columns })(columns, { percent: 95, letter: null }, 9).total.percent, 95);
});

/** A small gradebook with every rule, and only settings that can be saved. */
function bookOf(seed: number) {
  const random = seededRandom(seed);
  const below = (limit: number) => random.bytes(2).reduce((all, byte) => all * 256 + byte, 0) % limit;
  const oneOf = <Value>(values: readonly Value[]) => values[below(values.length)] as Value;
  const categories = ["exams", "sheets"].map((categoryId) => ({
    ...{ categoryId, title: categoryId, weight: oneOf([0, 25, 33.33]), dropLowest: below(3) },
    rankWeights: oneOf([[], [25, 20, 10], [1, 0], [1, 5]]),
  }));
  const originals = ["a", "b", "c", "d", "e"];
  const settingsOf = (id: string) => {
    if (!originals.includes(id)) return makeUp(oneOf(originals));
    const others = originals.filter((other) => other !== id && below(2) === 0);
    return below(2) === 0 ? {} : ifBetter(...others.slice(0, id < "c" ? 3 : 1));
  };
  const all = [...originals, "f", "g"].map((id) => {
    const pointsMax = oneOf([0, 7, 10, 50, 100, 100]);
    const points = below(5) === 0 ? null : below(100 * (pointsMax || 5)) / 100;
    return work(id, points, pointsMax, {
      ...{ categoryId: oneOf(categories).categoryId, counts: below(10) > 0, isExcused: below(10) === 0 },
      ...{ isMissing: points === null && below(2) === 0, isUnassigned: below(8) === 0, ...settingsOf(id) },
      curve: oneOf([null, null, { method: "multiply", amount: 1.1, isCapped: true }] as const),
    });
  });
  const scheme: Scheme = {
    ...{ method: oneOf(["points", "weighted"] as const), missing: oneOf(["zero", "ignored"] as const) },
    ...{
      letters: [],
      categories,
      absences: { allowed: below(3), deductionEach: 1.5, deductionMax: oneOf([null, 4]) },
    },
  };
  return { all, scheme, absences: below(6), below };
}

function law(title: string, holds: (book: ReturnType<typeof bookOf>) => boolean): void {
  test(title, () => {
    for (let seed = 1; seed <= (isThorough ? 20_000 : 400); seed++)
      assert.ok(holds(bookOf(seed)), `seed ${seed}`);
  });
}

law("a better grade never lowers a total", ({ all, scheme, absences, below }) =>
  all.every((each, at) => {
    if (each.points === null) return true;
    const better = all.with(at, { ...each, points: each.points + (1 + below(2_000)) / 100 });
    return (percentOf(better, scheme, absences) ?? 0) >= (percentOf(all, scheme, absences) ?? 0);
  }),
);

law("letting better grades replace others never lowers a total", ({ all, scheme }) => {
  const without = all.map((each) =>
    each.replaces?.rule === "if_better" ? { ...each, replaces: undefined } : each,
  );
  return (percentOf(all, scheme) ?? 0) >= (percentOf(without, scheme) ?? 0);
});

law("the grade of work that was made up changes nothing", ({ all, scheme }) => {
  const { cells, total } = calculate(all, scheme);
  const changed = all.map((each, at) => (cells[at]?.fate === "made_up" ? { ...each, points: 3 } : each));
  return percentOf(changed, scheme) === total.percent;
});

law("the order of the columns changes nothing", ({ all, scheme }) => {
  const [one, other] = [calculate(all, scheme), calculate(all.toReversed(), scheme)];
  return JSON.stringify(one) === JSON.stringify({ ...other, cells: other.cells.toReversed() });
});

law("another absence never raises a total, and never takes it below 0", ({ all, scheme, absences }) => {
  const after = percentOf(all, scheme, absences + 1) ?? 0;
  return after >= 0 && after <= (percentOf(all, scheme, absences) ?? 0);
});
