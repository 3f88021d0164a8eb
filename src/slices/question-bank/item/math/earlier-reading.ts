/** Reads typed mathematics, in plain text or TeX, into a small tree. The parser is that of the Compute Engine (MathJSON). */
import { createRequire } from "node:module";
import { runInNewContext } from "node:vm";
import type { LatexSyntax } from "@cortex-js/compute-engine/latex-syntax";
import { LRUCache } from "lru-cache";
import { mathSource } from "#shared/text/typed-math.ts";

/** A number, a variable or constant, or an operator with its operands. Differences are sums, and brackets are gone. */
export type Tree = number | string | { readonly operator: string; readonly operands: readonly Tree[] };

/** An ordinary answer takes a millisecond. Nested brackets can take the parser exponential time. */
const readMsMax = 250;

const sameAs: Readonly<Record<string, string>> = {
  InvisibleOperator: "Multiply",
  Measurement: "PlusMinus",
  Rational: "Divide",
};
const constants: Readonly<Record<string, string>> = { ExponentialE: "e", ImaginaryUnit: "i", pi: "Pi" };

let parser: LatexSyntax | undefined;

/** Scoring can't wait, so the library is required when the first answer needs it. */
function loadParser(): LatexSyntax {
  const library: { LatexSyntax: typeof LatexSyntax } = createRequire(import.meta.url)(
    "@cortex-js/compute-engine/latex-syntax",
  );
  const loaded = new library.LatexSyntax({ parseStrict: false });
  // Builds its dictionary, outside the time limit.
  loaded.parse("x");
  return loaded;
}

const nameBeforeBracket = /(?<![\\_a-z])[a-z]{2,12}(?=\s*(?:\\left)?\()/gi;

/** The parser takes letters before a bracket for one name. If it doesn't know that name, as in ab(a+b) or xsin(x), it's a product. */
function asFactors(name: string, syntax: LatexSyntax): string {
  const call = syntax.parse(`${name}(1)`);
  const isUnknown = name.length > 1 && Array.isArray(call) && call[1] === name && syntax.parse(name) !== name;
  return isUnknown ? `${name[0]} ${asFactors(name.slice(1), syntax)}` : name;
}

const known = new LRUCache<string, { readonly tree: Tree | null }>({ max: 2_000 });

/** Null if it has a mistake, and "slow" if reading it took too long. */
export function readMath(typed: string): { readonly tree: Tree | null } | "slow" {
  const source = mathSource(typed);
  if (source === null) return { tree: null };
  const earlier = known.get(source);
  if (earlier !== undefined) return earlier;
  parser ??= loadParser();
  const syntax = parser;
  const parse = () => syntax.parse(source.replaceAll(nameBeforeBracket, (name) => asFactors(name, syntax)));
  let tree: Tree | null = null;
  try {
    tree = treeOf(runInNewContext("parse()", { parse }, { timeout: readMsMax }));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_SCRIPT_EXECUTION_TIMEOUT") return "slow";
  }
  known.set(source, { tree });
  return { tree };
}

/** An operator with its operands. Sums of sums and products of products become one. */
export function node(operator: string, ...operands: readonly Tree[]): Tree {
  const isFlat = operator === "Add" || operator === "Multiply";
  return {
    operator,
    operands: operands.flatMap((each) => (isFlat && isA(each, operator) ? each.operands : [each])),
  };
}

export const isA = (
  tree: Tree | undefined,
  ...operators: readonly string[]
): tree is Exclude<Tree, number | string> => typeof tree === "object" && operators.includes(tree.operator);

/** All numbers and names, from left to right. */
export const leavesOf = (tree: Tree): (number | string)[] =>
  typeof tree === "object" ? tree.operands.flatMap(leavesOf) : [tree];

/** Throws for what isn't mathematics, such as the parser's marks for mistakes. */
function treeOf(json: unknown): Tree {
  if (typeof json === "number") return json;
  if (typeof json === "string" && !json.startsWith("'")) return constants[json] ?? json;
  if (typeof json === "object" && json !== null && "num" in json) return numberOf(String(json.num));
  if (!Array.isArray(json) || ["Error", "Sequence"].includes(json[0]))
    throw new SyntaxError("not mathematics");
  const [operator, ...rest] = json as [string, ...unknown[]];
  if (operator === "Delimiter") {
    const [inner, marks] = rest;
    if (!Array.isArray(inner) || inner[0] !== "Sequence") return treeOf(inner);
    return node(/[([]/.test(JSON.stringify(marks)) ? "Tuple" : "Set", ...inner.slice(1).map(treeOf));
  }
  const operands = rest.map(treeOf);
  const [first = 0, second = 0] = operands;
  // "f(x) = 2x" names its value, like "y = 2x".
  const isLetter = (each: Tree) => typeof each === "string" && each.length === 1;
  if (
    operator === "Equal" &&
    isA(first, "Multiply") &&
    first.operands.every(isLetter) &&
    /"Delimiter"|^\["\w"/.test(JSON.stringify(rest[0]))
  )
    return node("Equal", first.operands.join(" of "), ...operands.slice(1));
  if (isLetter(operator)) return node("Multiply", operator, ...operands);
  if (operator === "Subtract")
    return node("Add", first, ...operands.slice(1).map((each) => node("Negate", each)));
  if (operator === "Subscript") return `${first}_${leavesOf(second).join("")}`;
  if (
    operator === "InvisibleOperator" &&
    operands.length === 2 &&
    !JSON.stringify(rest[1]).startsWith('["Delimiter"') &&
    isMixedNumber(first, second)
  )
    return node("Add", first, second);
  if (
    operator === "Power" &&
    isA(first, "Sin", "Cos", "Tan") &&
    leavesOf(second).join() === (isA(second, "Negate") ? "1" : "-1")
  )
    return node(`Arc${first.operator.toLowerCase()}`, ...first.operands);
  return node(sameAs[operator] ?? operator, ...operands);
}

/** 3½ */
function isMixedNumber(whole: Tree, fraction: Tree): boolean {
  return Number.isInteger(whole) && isA(fraction, "Divide") && fraction.operands.every(Number.isInteger);
}

/** Also "0.(3)", with digits that repeat. */
function numberOf(text: string): number {
  return Number(text.replace(/\((\d+)\)/, (_, digits: string) => digits.repeat(20)));
}
