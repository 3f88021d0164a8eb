/** Draws a tree. Products have a dot wherever they could be taken for a name or a function. */
import { isA, operandsOf, setOperators, type Tree } from "./tree.ts";
import { greekLetters } from "./vocabulary.ts";

const signed = ["Negate", "PlusMinus", "MinusPlus"];

/** The sign between the operands. */
const infixes: Readonly<Record<string, string>> = {
  Equal: "=",
  NotEqual: "\\ne ",
  Less: "<",
  LessEqual: "\\le ",
  Greater: ">",
  GreaterEqual: "\\ge ",
  Element: "\\in ",
  Union: "\\cup ",
  Intersection: "\\cap ",
  SetMinus: "\\setminus ",
  Sequence: ";\\quad ",
  Or: "\\;\\lor\\;",
  And: "\\;\\land\\;",
  Digits: "",
};

/** #1 and #2 are operands, and #* is all of them. */
const templates: Readonly<Record<string, string>> = {
  Pi: "\\pi ",
  ExponentialE: "\\mathrm{e}",
  ImaginaryUnit: "\\mathrm{i}",
  PositiveInfinity: "\\infty ",
  RealNumbers: "\\mathbb{R}",
  Negate: "-#1",
  PlusMinus: "\\pm #1",
  MinusPlus: "\\mp #1",
  Divide: "\\frac{#1}{#2}",
  Power: "#1^{#2}",
  Sqrt: "\\sqrt{#1}",
  Root: "\\sqrt[#2]{#1}",
  Log: "\\log_{#2}\\left(#1\\right)",
  Abs: "\\left|#1\\right|",
  Binomial: "\\binom{#1}{#2}",
  Factorial: "#1!",
  Percent: "#1\\%",
  Degrees: "#1^{\\circ}",
  Open: "#1",
  Tuple: "\\left(#*\\right)",
  List: "\\left[#*\\right]",
  Set: "\\left\\{#*\\right\\}",
};

const matrix = (rows: readonly string[]) => `\\begin{pmatrix}${rows.join("\\\\ ")}\\end{pmatrix}`;

function nameAsTex(name: string): string {
  const [, stem = "", subscript, rest = ""] = /^(\p{L}*)(?:_([\p{L}\d./]+))?(.*)/u.exec(name) ?? [];
  const letters = (text: string) =>
    [...greekLetters.values()].includes(text)
      ? `\\${text} `
      : /^\p{L}{2}/u.test(text)
        ? `\\mathit{${text}}`
        : text;
  const start = /^Delta./.test(stem) ? `\\Delta ${stem.slice(5)}` : letters(stem);
  return (
    start +
    (subscript === undefined ? "" : `_{${letters(subscript.replace(".", ","))}}`) +
    rest.replace(/\^\(?-1\)?/, "^{-1}")
  );
}

function needsBrackets(operator: string, operand: Tree, at: number): boolean {
  if (operator === "Multiply" || signed.includes(operator)) return isA(operand, "Add", ...signed);
  if (operator === "And") return isA(operand, "Or");
  if (setOperators.includes(operator)) return isA(operand, ...setOperators);
  if (at > 0 || !["Power", "Factorial", "Percent", "Degrees"].includes(operator)) return false;
  return typeof operand === "number"
    ? String(operand).includes("e")
    : operandsOf(operand).length > 0 && !isA(operand, "Abs");
}

/** TeX that `readMath` reads as the same value. With `decimalComma`, lists in brackets have semicolons. */
export function asTex(tree: Tree, decimalComma = false): string {
  if (typeof tree === "string") return nameAsTex(tree);
  if (typeof tree === "number")
    return String(tree)
      .replace(".", decimalComma ? "{,}" : ".")
      .replace(/e\+?(-?\d{1,3})/, "\\cdot 10^{$1}");
  const { operator, operands } = tree;
  const draw = (each: Tree) => asTex(each, decimalComma);
  if (operator === "Matrix") return matrix(operands.map((row) => operandsOf(row).map(draw).join("&")));
  const parts = operands.map((each, at) =>
    needsBrackets(operator, each, at) ? `\\left(${draw(each)}\\right)` : draw(each),
  );
  const all = parts.join(decimalComma ? ";\\ " : ",\\ ");
  if (operator === "Vector") return matrix(parts);
  if (operator === "Add")
    return parts.map((part, at) => (at === 0 || isA(operands[at], ...signed) ? part : `+${part}`)).join("");
  if (operator === "Multiply") {
    const followsNumber = (at: number) =>
      typeof operands[at - 1] === "number" && !/^(?:[\deE]|\\frac|\\mathrm)/.test(parts[at] ?? "");
    return parts.map((part, at) => (at === 0 || followsNumber(at) ? part : `\\cdot ${part}`)).join("");
  }
  if (operator === "Interval")
    return `\\left${isA(operands[0], "Open") ? "(" : "["}${all}\\right${isA(operands[1], "Open") ? ")" : "]"}`;
  const infix = infixes[operator];
  if (infix !== undefined) return parts.join(infix);
  const template = templates[operator] ?? `\\operatorname{${operator.toLowerCase()}}\\left(#*\\right)`;
  return template.replaceAll(/#([12*])/g, (_, which: string) => parts[Number(which) - 1] ?? all);
}
