/**
 * The grammar of one value, by recursive descent:
 *
 *   sum     = product { ("+" | "-" | "±") product }
 *   product = signed { ("*" | "/") signed | power }
 *   signed  = ("+" | "-" | "±") signed | power
 *   power   = atom { "!" | "%" | "°" } [ "^" signed ]
 *   atom    = number | name | function | "|" sum "|" | brackets
 *
 * Where people disagree about a missing bracket, as in `n/2(a+b)` or `x^1/2`, it asks. Where most mean the same, as in
 * `1/2 x`, `a/bc` or `e^2x`, it follows them and suggests the other reading. For the last two, a key must be explicit.
 */
import type { Cursor } from "./cursor.ts";
import type { Token } from "./tokens.ts";
import { isA, node, operandsOf, type Tree } from "./tree.ts";
import { Unclear } from "./unclear.ts";

const signOperators: Readonly<Record<string, string>> = { "-": "Negate", "±": "PlusMinus", "∓": "MinusPlus" };
const suffixes: Readonly<Record<string, string>> = { "!": "Factorial", "%": "Percent", "°": "Degrees" };
const inverses: Readonly<Record<string, string>> = {
  Sin: "Arcsin",
  Cos: "Arccos",
  Tan: "Arctan",
  Sinh: "Arsinh",
  Cosh: "Arcosh",
  Tanh: "Artanh",
};

const unsigned = (tree: Tree): Tree => (isA(tree, "Negate") ? (operandsOf(tree)[0] ?? 0) : tree);
const productOf = (factors: readonly Tree[]): Tree =>
  factors.reduce((all, each) => node("Multiply", all, each));
const isWhole = (token: Token | undefined) => token?.kind === "number" && /^\d+$/.test(token.value);

function withSign(sign: string | null, tree: Tree): Tree {
  const operator = signOperators[sign ?? ""];
  return operator === undefined ? tree : node(operator, tree);
}

function numberOf(typed: string): Tree {
  if (typed.startsWith("-")) return node("Negate", numberOf(typed.slice(1)));
  const value = Number(typed);
  if (!Number.isFinite(value) || (value === 0 && /^[0.]*[1-9]/.test(typed))) throw new Unclear("too_long");
  // A leading zero is rejected. That also rules out reading 1,05 as the list of 1 and 05.
  if (/^0\d/.test(typed)) throw new Unclear("ambiguous", typed);
  // Floating point would round it.
  return /^\d+$/.test(typed) && !Number.isSafeInteger(value)
    ? node("Digits", ...[...typed].map(Number))
    : value;
}

/** Returns the function that reads a sum. `brackets` reads from an opening bracket to its end. Both throw `Unclear`. */
export function sumReader(at: Cursor, brackets: () => Tree, isKey = false): () => Tree {
  function sum(): Tree {
    let tree = withSign(at.take("+-±∓"), product());
    while (at.sees("+-±∓")) {
      const { from, to, value } = at.next();
      if (at.text.slice(from, to) === "+-") at.suggestions.push(at.replaced(from, to, "-"));
      tree = node("Add", tree, withSign(value, product()));
    }
    return tree;
  }

  function seesFactor(): boolean {
    if (at.peek()?.kind !== "sign") return at.peek() !== undefined;
    // The last bracket of [0, 1[ opens nothing.
    if (at.sees("[")) return at.peek(1) !== undefined && !at.sees("∪∩∖∨∧,;", 1);
    return at.sees(at.isInBars ? "({" : "({|");
  }

  const seesName = () => at.peek()?.kind === "variable" || at.peek()?.kind === "constant";

  /** A factor without a sign before it. A number is suspect there: `x 2` may be a power, and `2 3` a list. */
  function nextFactor(): Tree {
    if (at.peek()?.kind === "number" && !at.sees(")]}|!", -1) && (at.isTight || !at.sees("^", 1))) {
      const meant = ["*", ", "].map((sign) => at.replaced(at.end, at.start, sign));
      throw new Unclear("ambiguous", at.text.slice(at.peek(-1)?.from, at.peek()?.to), meant);
    }
    return power();
  }

  /**
   * The error for a missing bracket: the writer may have meant everything from `from` to here as one group, or only the part up
   * to `to`.
   */
  function ambiguous(from: number, to: number): Unclear {
    return new Unclear("ambiguous", at.text.slice(from, at.end), [
      at.bracketed(from, at.end),
      at.replaced(to, to, "*"),
    ]);
  }

  /** The `bc` in `a/bc`. Its `first` factor has been read, and starts at `from`. */
  function withTightNames(first: Tree, from: number): Tree {
    const to = at.end;
    const factors = [first];
    while (at.isTight && seesName()) factors.push(at.nested(power));
    if (isKey) throw ambiguous(from, to);
    at.suggestions.push(at.replaced(to, to, "*"));
    return productOf(factors);
  }

  function product(): Tree {
    let tree = mixedNumber() ?? signed();
    for (;;) {
      if (at.take("*")) tree = node("Multiply", tree, signed());
      else if (at.take("/")) tree = quotient(tree);
      else if (seesFactor()) tree = node("Multiply", tree, nextFactor());
      else return tree;
    }
  }

  function quotient(above: Tree): Tree {
    const from = at.start;
    const isBracketed = at.sees("([{");
    const below = signed();
    const [to, isTight] = [at.end, at.isTight];
    const isCoefficient = [above, below].every((each) => typeof unsigned(each) === "number");
    if (isTight && seesName() && !isCoefficient && !isBracketed)
      return node("Divide", above, withTightNames(below, from));
    const factors: Tree[] = [node("Divide", above, below)];
    while (seesFactor()) factors.push(nextFactor());
    if (factors.length === 1) return productOf(factors);
    if (isTight && !isCoefficient && (!isBracketed || at.text[to] === "(")) throw ambiguous(from, to);
    at.suggestions.push(at.bracketed(from, at.end));
    return productOf(factors);
  }

  /** 3 1/2, or the same with TeX's fraction. */
  function mixedNumber(): Tree | null {
    const isTex = at.peek(1)?.value === "Divide" && at.sees("}", 4) && at.sees("}", 7);
    const parts = (isTex ? [0, 3, 6] : [0, 1, 3]).map((ahead) => at.peek(ahead));
    const length = isTex ? 8 : 4;
    const [whole = 0, above = 0, below = 0] = parts.map((token) => Number(token?.value));
    if (!parts.every(isWhole) || !(isTex || at.sees("/", 2)) || at.sees("^", length) || above >= below)
      return null;
    for (let taken = 0; taken < length; taken++) at.next();
    return node("Add", whole, node("Divide", above, below));
  }

  function signed(): Tree {
    const sign = at.take("+-±∓");
    return sign === null ? power() : withSign(sign, at.nested(signed));
  }

  function power(): Tree {
    let base = atom();
    const suffix = suffixes[at.take("!%°") ?? ""];
    if (suffix !== undefined) base = node(suffix, base);
    if (!at.take("^")) return base;
    const from = at.start;
    const exponent = at.nested(signed);
    if (exponent === "T" && isA(base, "Tuple", "List")) return node("Vector", ...operandsOf(base));
    if (at.sees(")}", -1)) return node("Power", base, exponent);
    if (isA(base, "ExponentialE") && at.isTight && seesName() && at.peek()?.value !== "ExponentialE") {
      const whole = withTightNames(exponent, from);
      checkBareExponent(base, whole, from);
      return node("Power", base, whole);
    }
    checkBareExponent(base, unsigned(exponent), from);
    return node("Power", base, exponent);
  }

  /** `x^2y` and `x^2/2` are clear, but `a^kt` and `x^1/2` aren't. */
  function checkBareExponent(base: Tree, exponent: Tree, from: number): void {
    if (!at.isTight) return;
    const to = at.end;
    const isExponential = isA(base, "ExponentialE") || typeof exponent !== "number";
    if (seesName() && !(isExponential && at.sees("^", 1))) {
      if (!isExponential) {
        if (typeof base === "number") at.suggestions.push(at.bracketed(from, at.peek()?.to ?? to));
        return;
      }
      while (at.isTight && seesName()) at.nested(power);
      throw ambiguous(from, to);
    }
    const below = at.peek(1);
    if (!at.sees("/") || below === undefined || below.kind === "sign" || below.kind === "function") return;
    const fraction = at.bracketed(from, below.to);
    if (exponent === 1 && isWhole(below) && at.peek(-1)?.kind === "number")
      throw new Unclear("ambiguous", at.text.slice(from, below.to), [fraction, at.bracketed(from, to)]);
    if (isExponential || (isWhole(below) && Number(exponent) % Number(below.value) !== 0))
      at.suggestions.push(fraction);
  }

  function atom(): Tree {
    if (at.sees("([]{<")) return brackets();
    const token = at.next();
    const { kind, value, from, to } = token;
    if (kind === "variable") return value;
    if (kind === "constant") return node(value);
    if (kind === "function") return at.nested(() => call(token));
    if (kind === "number" && /^\d+e[+-]\d$/i.test(value))
      at.suggestions.push(at.replaced(from, to, value.replace(/e/i, "*$&")));
    if (kind !== "sign") return numberOf(value);
    if (value !== "|") throw new Unclear("incomplete", value);
    const inner = at.nested(sum, true);
    at.close("|");
    return node("Abs", inner);
  }

  function call(name: Token): Tree {
    const operator = name.value;
    if (operator === "Divide" || (operator === "Binomial" && at.sees("{")))
      return node(operator, atom(), atom());
    if (operator === "Sqrt" && at.sees("[") && at.sees("]", 2) && at.sees("{(", 3)) {
      const index = atom();
      return node("Root", atom(), index);
    }
    const hasBase =
      operator === "Log" && (at.take("_") || (at.isTight && isWhole(at.peek()) && at.sees("(", 1)));
    const base = hasBase ? atom() : null;
    const exponent = at.take("^") ? withSign(at.take("-"), atom()) : null;
    const inner = at.sees("([{|") ? atom() : bareArgument(operator);
    const operands =
      isA(inner, "Tuple") || (isA(inner, "Set") && /^M(?:ax|in)$/.test(operator))
        ? [...operandsOf(inner)]
        : [inner];
    if (operator === "Log" && (operands.length === 1 || base !== null)) {
      if (base === null && name.to - name.from === 3)
        at.suggestions.push(at.text.replaceAll(/log(?![_\d])/gi, "ln"));
      operands.push(base ?? 10);
    }
    const value = operator === "Cbrt" ? node("Root", ...operands, 3) : node(operator, ...operands);
    if (exponent === null) return value;
    const raised = isA(exponent, "Set") ? (operandsOf(exponent)[0] ?? 0) : exponent;
    if (!isA(raised, "Negate") || unsigned(raised) !== 1) return node("Power", value, exponent);
    const inverse = inverses[operator];
    if (inverse === undefined) throw new Unclear("ambiguous", at.text.slice(name.from, at.end));
    return node(inverse, ...operands);
  }

  /** `sin 2x` is sin(2x), and `sin x cos x` is a product. A root's bar could end anywhere, so `√2x` is unclear. */
  function bareArgument(operator: string): Tree {
    const from = at.start;
    const isRoot = operator === "Sqrt" || operator === "Cbrt";
    const factors = [signed()];
    const seesMore = () => seesName() && at.peek()?.value !== "ExponentialE";
    while (!isRoot && at.isTight && seesMore()) factors.push(power());
    const to = at.end;
    if (isRoot ? at.isTight && seesMore() : seesMore() || (at.isTight && at.sees("("))) {
      do power();
      while (seesMore());
      throw ambiguous(from, to);
    }
    const operand = at.peek(1);
    if (at.isTight && at.sees("/*+-") && operand !== undefined)
      at.suggestions.push(at.bracketed(from, operand.to));
    return productOf(factors);
  }

  return sum;
}
