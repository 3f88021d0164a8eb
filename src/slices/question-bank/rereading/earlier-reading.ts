/**
 * How Lyceum 0.4 read a key, with its mistakes. It's only kept to show instructors what has changed. Compute Engine must stay at
 * the version that 0.4 used, because a newer one would read keys in a way that no school has seen.
 */
import { LatexSyntax } from "@cortex-js/compute-engine/latex-syntax";
import { inequalities, isA, node, operandsOf, subtreesOf, type Tree } from "#shared/math/tree.ts";

const sameAs: Readonly<Record<string, string>> = {
  InvisibleOperator: "Multiply",
  Rational: "Divide",
};
const constants: Readonly<Record<string, Tree>> = {
  ...Object.fromEntries(
    ["Pi", "ExponentialE", "ImaginaryUnit", "PositiveInfinity"].map((name) => [name, node(name)]),
  ),
  e: node("ExponentialE"),
  i: node("ImaginaryUnit"),
  pi: node("Pi"),
  NegativeInfinity: node("Negate", node("PositiveInfinity")),
};
/** Operators that now have their second operand spelled out. */
const shorthands: Readonly<Record<string, readonly [string, number]>> = {
  Square: ["Power", 2],
  Log: ["Log", 10],
  Lg: ["Log", 10],
  Lb: ["Log", 2],
};

const syntax = new LatexSyntax({ parseStrict: false });

/** What it meant then, as a tree of today. Null if it couldn't be read. */
export function earlierReading(typed: string): Tree | null {
  const source = mathSource(typed);
  try {
    return source === null ? null : treeOf(syntax.parse(source.replaceAll(nameBeforeBracket, asFactors)));
  } catch {
    return null;
  }
}

/** Null if it's empty, or would keep the parser busy: each bar could open or close an absolute value. */
function mathSource(typed: string): string | null {
  const source = typed
    .trim()
    .replace(/^\$+|\$+$/g, "")
    .replaceAll(/\\(?:left|right)\|/g, (bar) => (bar.includes("left") ? "\\left\\lvert " : "\\right\\rvert "))
    // The parser skips spaces, so "3 1/2" would be 31/2.
    .replaceAll(/(?<![\d.^_/])(\d+) +(\d+)\/(\d+)/g, "($1+$2/$3)")
    // It would take "x2" for an index.
    .replaceAll(/(?<![\\a-zA-Z])([a-zA-Z])(?=\d)/g, "$1*")
    .replaceAll(/(?<!\\)%/g, "\\%");
  // "0,5" is a number. A list needs a space after its commas, or brackets.
  const isDecimal = /^-?\d+,\d+$/.test(source);
  if (source === "" || source.split("|").length > 9) return null;
  if (/^-?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(source)) return source.replaceAll(",", "");
  return isDecimal ? source.replace(",", ".") : source;
}

const nameBeforeBracket = /(?<![\\_a-z])[a-z]{2,12}(?=\s*(?:\\left)?\()/gi;

/** The parser takes letters before a bracket for one name. If it doesn't know that name, as in ab(a+b) or xsin(x), it's a product. */
function asFactors(name: string): string {
  const call = syntax.parse(`${name}(1)`);
  const isUnknown = name.length > 1 && Array.isArray(call) && call[1] === name && syntax.parse(name) !== name;
  return isUnknown ? `${name[0]} ${asFactors(name.slice(1))}` : name;
}

const leavesOf = (tree: Tree) => subtreesOf(tree).filter((each) => typeof each !== "object");
const signed = (value: number): Tree => (value < 0 ? node("Negate", -value) : value);

/** Throws for what isn't mathematics, such as the parser's marks for mistakes. */
function treeOf(json: unknown): Tree {
  if (typeof json === "number") return signed(json);
  if (typeof json === "string" && !json.startsWith("'")) return constants[json] ?? json;
  if (typeof json === "object" && json !== null && "num" in json) return signed(numberOf(String(json.num)));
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
    operandsOf(first).every(isLetter) &&
    /"Delimiter"|^\["\w"/.test(JSON.stringify(rest[0]))
  )
    return node("Equal", `${operandsOf(first)[0]}(${operandsOf(first).slice(1)})`, ...operands.slice(1));
  if (isLetter(operator)) return node("Multiply", operator, ...operands);
  if (operator === "Subtract")
    return node("Add", first, ...operands.slice(1).map((each) => node("Negate", each)));
  if (operator === "Subscript")
    return `${rest[0]}_${typeof rest[1] === "string" ? rest[1] : leavesOf(second).join("")}`;
  if (
    operator === "InvisibleOperator" &&
    operands.length === 2 &&
    !JSON.stringify(rest[1]).startsWith('["Delimiter"') &&
    isMixedNumber(first, second)
  )
    return node("Add", first, second);
  if (
    operator === "Power" &&
    typeof first === "object" &&
    isA(first, "Sin", "Cos", "Tan") &&
    isA(second, "Negate") &&
    operandsOf(second)[0] === 1
  )
    return node(`Arc${first.operator.toLowerCase()}`, ...first.operands);
  if (["PlusMinus", "Measurement"].includes(operator) && operands.length === 2)
    return node("Add", first, node("PlusMinus", second));
  if (inequalities.includes(operator) && operands.length === 3)
    return node("And", node(operator, first, second), node(operator, ...operands.slice(1)));
  if (isA(first, ...inequalities) && inequalities.includes(operator))
    return node("And", first, node(operator, operandsOf(first)[1] ?? 0, second));
  if (isA(second, ...inequalities) && inequalities.includes(operator))
    return node("And", node(operator, first, operandsOf(second)[0] ?? 0), second);
  const shorthand = operands.length === 1 ? shorthands[operator] : undefined;
  if (shorthand !== undefined) return node(shorthand[0], first, shorthand[1]);
  return node(sameAs[operator] ?? operator, ...operands);
}

/** Whether a number and a fraction form a mixed number, such as 3½. */
function isMixedNumber(whole: Tree, fraction: Tree): boolean {
  return Number.isInteger(whole) && isA(fraction, "Divide") && operandsOf(fraction).every(Number.isInteger);
}

/** Also "0.(3)", with digits that repeat. */
function numberOf(text: string): number {
  return Number(text.replace(/\((\d+)\)/, (_, digits: string) => digits.repeat(20)));
}
