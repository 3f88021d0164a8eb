/** The value of a tree at one point, in floating point. It takes one step for each node, whatever was typed. */
import type { Tree } from "./read.ts";

export interface Complex {
  readonly re: number;
  readonly im: number;
}

/** The tree has something that we can't calculate, such as an integral. */
export class UnknownOperator extends Error {}

const real = (re: number): Complex => ({ re, im: 0 });
export const magnitude = ({ re, im }: Complex): number => Math.hypot(re, im);
const undefinedValue = real(Number.NaN);

/** What is left of a sum that cancels is rounding, so that 0.1 + 0.2 - 0.3 is 0. */
const withoutNoise = (value: number, scale: number) =>
  Math.abs(value) < 1e-14 * scale && scale < Infinity ? 0 : value;

export function add(a: Complex, b: Complex): Complex {
  const scale = Math.max(magnitude(a), magnitude(b));
  return { re: withoutNoise(a.re + b.re, scale), im: withoutNoise(a.im + b.im, scale) };
}

export const negate = ({ re, im }: Complex): Complex => ({ re: -re, im: im === 0 ? 0 : -im });

function multiply(a: Complex, b: Complex): Complex {
  if (a.im === 0 && b.im === 0) return real(a.re * b.re);
  return add({ re: a.re * b.re, im: a.re * b.im }, { re: -a.im * b.im, im: a.im * b.re });
}

export function divide(a: Complex, b: Complex): Complex {
  if (b.im === 0) return b.re === 0 ? undefinedValue : { re: a.re / b.re, im: a.im / b.re };
  return divide(multiply(a, { re: b.re, im: -b.im }), real(b.re ** 2 + b.im ** 2));
}

const logarithm = (a: Complex): Complex => ({ re: Math.log(magnitude(a)), im: Math.atan2(a.im + 0, a.re) });

function exponential({ re, im }: Complex): Complex {
  const length = Math.exp(re);
  return im === 0
    ? real(length)
    : { re: length * withoutNoise(Math.cos(im), 1), im: length * withoutNoise(Math.sin(im), 1) };
}

/** An odd root of a negative number is real, as at school. */
function power(base: Complex, exponent: Complex): Complex {
  if (base.im === 0 && exponent.im === 0) {
    const [a, b] = [base.re, exponent.re];
    if (a === 0 && b <= 0) return undefinedValue;
    if (a >= 0 || Number.isInteger(b)) return real(a ** b);
    const odd = [3, 5, 7, 9].find((index) => Math.abs(b * index - Math.round(b * index)) < 1e-12);
    if (odd !== undefined) return real((-1) ** Math.round(b * odd) * (-a) ** b);
  }
  return exponential(multiply(exponent, logarithm(base)));
}

const factorial = (n: number): number =>
  !Number.isInteger(n) || n < 0 || n > 170 ? Number.NaN : n === 0 ? 1 : n * factorial(n - 1);
const sin = (x: number) => withoutNoise(Math.sin(x), Math.abs(x));
const cos = (x: number) => withoutNoise(Math.cos(x), Math.abs(x));
const over = (a: number, b: number) => (b === 0 ? Number.NaN : a / b);

const ofReals: Readonly<Record<string, (...numbers: number[]) => number>> = {
  Sin: sin,
  Cos: cos,
  Tan: (x) => over(sin(x), cos(x)),
  Cot: (x) => over(cos(x), sin(x)),
  Sec: (x) => over(1, cos(x)),
  Csc: (x) => over(1, sin(x)),
  Arcsin: Math.asin,
  Arccos: Math.acos,
  Arctan: Math.atan,
  Sinh: Math.sinh,
  Cosh: Math.cosh,
  Tanh: Math.tanh,
  Floor: Math.floor,
  Ceil: Math.ceil,
  Max: Math.max,
  Min: Math.min,
  Degrees: (x) => (x * Math.PI) / 180,
  Factorial: factorial,
  Binomial: (n, k) => Math.round(factorial(n) / factorial(k) / factorial(n - k)),
};

const ofComplex: Readonly<Record<string, (...numbers: Complex[]) => Complex>> = {
  Add: (...terms) => terms.reduce(add),
  Multiply: (...factors) => factors.reduce(multiply),
  Negate: negate,
  Divide: divide,
  Power: power,
  Square: (a) => multiply(a, a),
  Sqrt: (a) => power(a, real(0.5)),
  Root: (a, index) => power(a, divide(real(1), index)),
  Abs: (a) => real(magnitude(a)),
  Exp: exponential,
  Ln: logarithm,
  Log: (a, base = real(10)) => divide(logarithm(a), logarithm(base)),
  Lg: (a) => divide(logarithm(a), real(Math.LN10)),
  Lb: (a) => divide(logarithm(a), real(Math.LN2)),
};

export const constants: ReadonlyMap<string, Complex> = new Map([
  ["Pi", real(Math.PI)],
  ["e", real(Math.E)],
  ["i", { re: 0, im: 1 }],
  ["PositiveInfinity", real(Infinity)],
  ["NegativeInfinity", real(-Infinity)],
]);

/** NaN where it isn't defined. `isReal` is false if any step left the real numbers. Throws `UnknownOperator`. */
export function evaluate(
  tree: Tree,
  variable: (name: string) => number,
): Complex & { readonly isReal: boolean } {
  let isReal = true;
  function numberOf(each: Tree): Complex {
    if (typeof each === "number") return real(each);
    if (typeof each === "string") return constants.get(each) ?? real(variable(each));
    const operands = each.operands.map(numberOf);
    const [simple, general] = [ofReals, ofComplex].map((table) => Object.hasOwn(table, each.operator));
    if ((!simple && !general) || operands.length === 0) throw new UnknownOperator(each.operator);
    const value = simple
      ? real(
          operands.some(({ im }) => im !== 0)
            ? Number.NaN
            : Number(ofReals[each.operator]?.(...operands.map(({ re }) => re))),
        )
      : (ofComplex[each.operator]?.(...operands) ?? undefinedValue);
    isReal &&= value.im === 0;
    return value;
  }
  const value = numberOf(tree);
  return { ...value, isReal: isReal && value.im === 0 };
}
