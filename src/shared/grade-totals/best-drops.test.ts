/** Compares the dropped grades with every possible choice, for many small gradebooks. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { seededRandom } from "#base/random.ts";
import { isThorough } from "#base/thorough.ts";
import { type Cell, type Rules, totalOf } from "./total.ts";

const cases = isThorough ? 10_000 : 500;

interface Book {
  readonly rules: Rules;
  readonly cells: readonly Cell[];
}

/** A gradebook with up to eight grades in up to three categories, including extra credit, missing work and excuses. */
function bookOf(seed: number): Book {
  const random = seededRandom(seed);
  const below = (limit: number) => ((random.bytes(1)[0] ?? 0) * 256 + (random.bytes(1)[0] ?? 0)) % limit;
  const oneOf = <Value>(values: readonly Value[]) => values[below(values.length)] as Value;
  const categories = Array.from({ length: 1 + below(3) }, (_, at) => ({
    categoryId: `category ${at}`,
    weight: oneOf([0, 1_000, 2_500, 3_333, 5_000]),
    dropLowest: below(4),
  }));
  const cells = Array.from({ length: 1 + below(8) }, (_, at) => {
    const hundredthsMax = oneOf([0, 100, 250, 1_000, 1_000, 10_000, 100_000]);
    return {
      columnId: `column ${at}`,
      categoryId: oneOf([null, ...categories.map(({ categoryId }) => categoryId)]),
      hundredthsMax,
      hundredths: below(8) === 0 ? null : below(Math.max(hundredthsMax, 200) + 1),
      isExcused: below(12) === 0,
      isMissing: below(2) === 0,
    };
  });
  return {
    rules: {
      method: oneOf(["points", "weighted"] as const),
      missing: oneOf(["zero", "ignored"] as const),
      categories,
    },
    cells,
  };
}

/** The highest total of all allowed choices, found by trying them. */
function bestByTrying({ rules, cells }: Book): number | null {
  const keepsAll = { ...rules, categories: rules.categories.map((each) => ({ ...each, dropLowest: 0 })) };
  const { fates } = totalOf(keepsAll, cells);
  const isDroppable = ({ columnId, hundredthsMax, isExcused, hundredths, isMissing }: Cell) =>
    hundredthsMax > 0 &&
    fates.has(columnId) &&
    !isExcused &&
    (hundredths !== null || (isMissing && rules.missing === "zero"));
  let best: number | null = null;
  for (let choice = 0; choice < 2 ** cells.length; choice++) {
    const dropped = cells.filter((_, at) => (choice >> at) % 2 === 1);
    const isAllowed =
      dropped.every(isDroppable) &&
      [...Map.groupBy(dropped, ({ categoryId }) => categoryId)].every(([categoryId, gone]) => {
        const rule = rules.categories.find((each) => each.categoryId === categoryId);
        const there = cells.filter((cell) => cell.categoryId === categoryId && isDroppable(cell));
        return rule !== undefined && gone.length <= rule.dropLowest && gone.length < there.length;
      });
    if (!isAllowed) continue;
    const { percent } = totalOf(
      keepsAll,
      cells.filter((cell) => !dropped.includes(cell)),
    );
    if (percent !== null && (best === null || percent > best)) best = percent;
  }
  return best;
}

test("no other choice of dropped grades gives a better total, and what is said to count makes the total", () => {
  for (let seed = 0; seed < cases; seed++) {
    const book = bookOf(seed);
    const { percent, fates } = totalOf(book.rules, book.cells);
    assert.equal(percent, bestByTrying(book), `seed ${seed}: ${JSON.stringify(book)}`);
    const kept = book.cells.filter(({ columnId }) => fates.get(columnId) !== "dropped");
    const categories = book.rules.categories.map((each) => ({ ...each, dropLowest: 0 }));
    assert.equal(totalOf({ ...book.rules, categories }, kept).percent, percent, `seed ${seed}`);
  }
});

test("a better grade never lowers the total", () => {
  for (let seed = 0; seed < cases; seed++) {
    const { rules, cells } = bookOf(seed);
    const before = totalOf(rules, cells).percent ?? 0;
    const better = cells.map((cell, at) =>
      at === seed % cells.length && cell.hundredths !== null
        ? { ...cell, hundredths: cell.hundredths + 1 + (seed % 500) }
        : cell,
    );
    const after = totalOf(rules, better).percent ?? 0;
    assert(after >= before, `seed ${seed}: from ${before} to ${after}`);
  }
});

test("a course of 3,000 students and 200 columns is done in a moment", () => {
  const random = seededRandom(5);
  const categories = ["a", "b", "c", "d"].map((categoryId) => ({
    categoryId,
    weight: 2_500,
    dropLowest: 10,
  }));
  const begun = performance.now();
  for (let student = 0; student < 3_000; student++) {
    const grades = random.bytes(200);
    const cells = Array.from({ length: 200 }, (_, at) => ({
      columnId: `${at}`,
      categoryId: categories[at % 4]?.categoryId ?? null,
      hundredthsMax: 1_000 + 100 * (at % 17),
      hundredths: (grades[at] ?? 0) * 4,
      isExcused: false,
      isMissing: false,
    }));
    totalOf({ method: "points", missing: "zero", categories }, cells);
  }
  const perStudentMs = (performance.now() - begun) / 3_000;
  assert(perStudentMs < 5, `${perStudentMs} ms for each student`);
});
