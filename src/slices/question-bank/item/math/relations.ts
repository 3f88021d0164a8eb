/** Compares one equation or inequality with another. */
import { isA, node, operandsOf, substitute, type Tree, variablesOf } from "#shared/math/tree.ts";
import { evaluate, magnitude, type Point } from "./evaluate.ts";
import { compareValues, type Domain, pointsFor, type Sameness } from "./values.ts";

const flipped: Readonly<Record<string, string>> = { Greater: "Less", GreaterEqual: "LessEqual" };

/** With all its terms on one side, and "greater" turned around. */
export function againstZero(relation: Tree): { readonly operator: string; readonly difference: Tree } {
  const operator = typeof relation === "object" ? relation.operator : "";
  const [less = 0, more = 0] = operator in flipped ? operandsOf(relation).toReversed() : operandsOf(relation);
  return { operator: flipped[operator] ?? operator, difference: node("Add", less, node("Negate", more)) };
}

/** A point at which all have a value other than 0, and if possible a real one. */
export function ordinaryPoint(trees: readonly Tree[], domain: Domain): Point | undefined {
  const points = pointsFor(trees, domain);
  const isOrdinary = (point: Point, mustBeReal: boolean) =>
    trees
      .map((tree) => evaluate(tree, point))
      .every((value) => magnitude(value) > 0 && magnitude(value) < Infinity && (value.isReal || !mustBeReal));
  return points.find((point) => isOrdinary(point, true)) ?? points.find((point) => isOrdinary(point, false));
}

/** Moves one variable until the tree is 0, by the secant method. Null if that fails. */
function rootNear(tree: Tree, start: Point, name: string): Point | null {
  const at =
    (value: number): Point =>
    (each) =>
      each === name ? value : start(each);
  let [last, next] = [start(name), 1.1 * start(name)];
  let before = evaluate(tree, start).re;
  for (let step = 0; step < 30 && Number.isFinite(next); step++) {
    const now = evaluate(tree, at(next));
    if (!now.isReal) return null;
    if (now.re === 0) return at(next);
    [last, next, before] = [next, next - (now.re * (next - last)) / (now.re - before), now.re];
  }
  return null;
}

/** Whether the solutions that we can find for either also solve the other. */
function shareRoots(one: Tree, other: Tree, domain: Domain): boolean {
  const names = variablesOf(one, other);
  const starts = pointsFor([one, other], domain).slice(0, 16);
  const results = (
    [
      [one, other],
      [other, one],
    ] as const
  ).flatMap(([solved, tested]) =>
    starts.flatMap((start, at) => {
      const root = rootNear(solved, start, names[Math.floor(at / 2) % names.length] ?? "");
      if (root === null) return [];
      const rest = magnitude(evaluate(tested, root));
      return Number.isNaN(rest) ? [] : [rest <= 1e-9 * magnitude(evaluate(tested, start))];
    }),
  );
  return results.length >= 4 && results.every(Boolean);
}

/**
 * They are the same if one is a constant multiple of the other, and for an inequality a positive one. `a = F/m` also has
 * the solutions of `F = ma`, but rearranging may have been the task, so a person decides.
 */
export function compareRelations(key: Tree, answer: Tree, domain: Domain): Sameness {
  const [wanted, given] = [againstZero(key), againstZero(answer)];
  if (wanted.operator !== given.operator) return "different";
  const [one, other] = [wanted.difference, given.difference];
  const point = ordinaryPoint([one, other], domain);
  if (point === undefined || variablesOf(one).length === 0)
    return JSON.stringify(one) === JSON.stringify(other) ? "same" : "different";
  const ratio = substitute(node("Divide", one, other), point);
  if (!isA(key, "Equal", "NotEqual") && evaluate(ratio, point).re < 0) return "different";
  const { sameness } = compareValues(one, node("Multiply", ratio, other), domain);
  return sameness === "different" && shareRoots(one, other, domain) ? "unsure" : sameness;
}
