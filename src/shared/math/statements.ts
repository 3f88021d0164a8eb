/**
 * The grammar of a whole answer. `expressions.ts` has that of a sum.
 *
 *   answer   = either { ("," | ";") either }
 *   either   = both { "or" both }
 *   both     = relation { "and" relation }
 *   relation = side { ("=" | "<" | "∈" | …) side }
 *   side     = sum { ("∪" | "∩" | "∖") sum }
 *   brackets = ("(" | "[" | "]" | "{") answer (")" | "]" | "[" | "}") | "<" sum { "," sum } ">"
 */
import { Cursor } from "./cursor.ts";
import { sumReader } from "./expressions.ts";
import type { Names } from "./names.ts";
import { wellFormed } from "./shapes.ts";
import { tokensOf } from "./tokens.ts";
import { isA, node, operandsOf, type Tree } from "./tree.ts";
import { Unclear } from "./unclear.ts";

const setSigns: Readonly<Record<string, string>> = { "∪": "Union", "∩": "Intersection", "∖": "SetMinus" };
const membersMax = 40;
const relationSigns: Readonly<Record<string, string>> = {
  "=": "Equal",
  "≠": "NotEqual",
  "<": "Less",
  "≤": "LessEqual",
  ">": "Greater",
  "≥": "GreaterEqual",
  "∈": "Element",
};

export interface Parsed {
  readonly tree: Tree;
  readonly suggestions: readonly string[];
  /** Whether a whole value is in brackets that do nothing. Nobody writes 1.2 as `(1,2)`. */
  readonly hasIdleBrackets: boolean;
}

const joined = (operator: string, members: readonly Tree[]): Tree =>
  members.length === 1 ? (members[0] ?? 0) : node(operator, ...members);

/** What two or more members mean between these two brackets. */
function enclosed(pair: string, members: readonly Tree[]): Tree {
  if (pair === "()" || pair === "[]") {
    if (!members.every((each) => isA(each, "Tuple", "List")))
      return node(pair === "()" ? "Tuple" : "List", ...members);
    return node("Matrix", ...members.map((row) => node("List", ...operandsOf(row))));
  }
  if (members.length !== 2) throw new Unclear("brackets");
  return node("Interval", ...members.map((end, at) => (pair[at] === "[]"[at] ? end : node("Open", end))));
}

/** Throws `Unclear`. */
export function parse(text: string, names: Names): Parsed {
  const at = new Cursor(text, tokensOf(text, names));
  const sum = sumReader(at, () => at.nested(brackets, false), names.isKey);
  let lastGroup = { from: -1, to: -1 };
  let hasIdleBrackets = false;

  function several<Member>(separators: string, read: () => Member): Member[] {
    const members = [read()];
    while (at.take(separators)) {
      // Allows "and" or "or" after a comma, as in "1, 2, and 3".
      if (separators === ",") at.take("∧∨");
      if (members.push(read()) > membersMax) throw new Unclear("too_long");
    }
    return members;
  }

  function side(): Tree {
    const from = at.start;
    let tree = sum();
    hasIdleBrackets ||= lastGroup.from === from && lastGroup.to === at.end;
    while (at.sees("∪∩∖")) {
      const operator = setSigns[at.next().value] ?? "";
      if (operator === "Intersection" && isA(tree, "Union") && lastGroup.from !== from)
        throw new Unclear("ambiguous", "∩");
      tree = node(operator, tree, sum());
    }
    return tree;
  }

  /** `a < x ≤ b` is two statements, and `x = 1/2 = 0.5` is one. */
  function relation(): Tree {
    const sides = [side()];
    const operators: string[] = [];
    while (at.sees("=≠<≤>≥∈")) {
      operators.push(relationSigns[at.next().value] ?? "");
      sides.push(side());
    }
    if (operators.every((each) => each === "Equal")) return joined("Equal", sides);
    // A middle side is used twice, so nested chains would double the tree at each level.
    for (const each of sides.slice(1, -1)) wellFormed(node("Abs", each));
    return joined(
      "And",
      operators.map((operator, place) => node(operator, ...sides.slice(place, place + 2))),
    );
  }

  const either = () =>
    joined(
      "Or",
      several("∨", () => joined("And", several("∧", relation))),
    );

  /** With both commas and semicolons, the members are the rows of a matrix: [1, 2; 3, 4]. */
  function members(mayHaveRows: boolean): Tree[] {
    const rows = several(";", () => several(",", either));
    if (rows.length === 1 || rows.every((row) => row.length === 1)) return rows.flat();
    if (!mayHaveRows) throw new Unclear("misplaced");
    return rows.map((row) => node("List", ...row));
  }

  function brackets(): Tree {
    const { value: open, from } = at.next();
    if (open === "<") {
      const entries = several(",;", sum);
      at.close(">");
      return node("Vector", ...entries);
    }
    if (open === "{") {
      const inner = at.sees("}") ? [] : members(false);
      at.close("}");
      return node("Set", ...inner);
    }
    const inner = members(true);
    const pair = open + at.close(open === "(" ? ")][" : "])[");
    if (inner.length > 1) return enclosed(pair, inner);
    if (pair !== "()" && pair !== "[]") throw new Unclear("brackets");
    lastGroup = { from, to: at.end };
    return inner[0] ?? 0;
  }

  const tree = joined("Sequence", members(false));
  if (at.peek() !== undefined)
    throw new Unclear(at.sees(")[]}|") ? "brackets" : "misplaced", at.next().value);
  return { tree: wellFormed(tree), suggestions: at.suggestions, hasIdleBrackets };
}
