/** New tests share an assignment's points, so that a right program gets all of them without anyone doing sums. */

/** Whole hundredths that add up to `total`. The first tests get what is left over. */
function evenPoints(total: number, count: number): number[] {
  const hundredths = Math.round(total * 100);
  return Array.from(
    { length: count },
    (_, at) => (Math.floor(hundredths / count) + Number(at < hundredths % count)) / 100,
  );
}

/** The tests after one was added or removed. They share `total` again, unless someone has given them other points. */
export function withEvenPoints<Test extends { readonly points: string }>(
  before: readonly Test[],
  after: readonly Test[],
  total: number,
): readonly Test[] {
  const wasEven = evenPoints(total, before.length).every((share, at) => String(share) === before[at]?.points);
  return wasEven ? sharedEvenly(after, total) : after;
}

export function sharedEvenly<Test extends { readonly points: string }>(
  tests: readonly Test[],
  total: number,
): Test[] {
  const shares = evenPoints(total, tests.length);
  return tests.map((test, at) => ({ ...test, points: String(shares[at]) }));
}
