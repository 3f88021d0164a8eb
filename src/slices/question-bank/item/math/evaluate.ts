/** The value of a tree at one point, in floating point. It takes one step for each node, whatever was typed. */
import { type Branch, operandsOf, type Tree } from "#shared/math/tree.ts";

export interface Complex {
  readonly re: number;
  readonly im: number;
}

/** The value of each variable. */
export type Point = (name: string) => number;

const real = (re: number): Complex => ({ re, im: 0 });
export const magnitude = ({ re, im }: Complex): number => Math.hypot(re, im);
const undefinedValue = real(Number.NaN);

/** What is left of a sum that cancels is rounding, so that 0.1 + 0.2 - 0.3 is 0. */
const withoutNoise = (value: number, scale: number) =>
  Math.abs(value) < 1e-14 * scale && scale < Infinity ? 0 : value;

function add(a: Complex, b: Complex): Complex {
  const scale = Math.max(magnitude(a), magnitude(b));
  return { re: withoutNoise(a.re + b.re, scale), im: withoutNoise(a.im + b.im, scale) };
}

const negate = ({ re, im }: Complex): Complex => ({ re: -re, im: im === 0 ? 0 : -im });

function multiply(a: Complex, b: Complex): Complex {
  if (a.im === 0 && b.im === 0) return real(a.re * b.re);
  return add({ re: a.re * b.re, im: a.re * b.im }, { re: -a.im * b.im, im: a.im * b.re });
}

function divide(a: Complex, b: Complex): Complex {
  if (b.im === 0) return b.re === 0 ? undefinedValue : { re: a.re / b.re, im: a.im / b.re };
  const length = magnitude(b);
  return divide(multiply(a, { re: b.re / length, im: -b.im / length }), real(length));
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
    const odd = [3, 5, 7, 9].find((index) => Math.abs(b * index - Math.round(b * index)) < 1e-9);
    if (odd !== undefined) return real((-1) ** Math.round(b * odd) * (-a) ** b);
  }
  return exponential(multiply(exponent, logarithm(base)));
}

const factorial = (n: number): number =>
  !Number.isInteger(n) || n < 0 || n > 170 ? Number.NaN : n === 0 ? 1 : n * factorial(n - 1);
const fallingFactorial = (n: number, k: number): number =>
  k > 0 && k <= 170 ? n * fallingFactorial(n - 1, k - 1) : 1;
const sin = (x: number) => withoutNoise(Math.sin(x), Math.min(Math.abs(x), 1e6));
const cos = (x: number) => withoutNoise(Math.cos(x), Math.min(Math.abs(x), 1e6));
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
  Coth: (x) => over(1, Math.tanh(x)),
  Sech: (x) => 1 / Math.cosh(x),
  Csch: (x) => over(1, Math.sinh(x)),
  Arsinh: Math.asinh,
  Arcosh: Math.acosh,
  Artanh: Math.atanh,
  Sign: Math.sign,
  Percent: (x) => x / 100,
  Digits: (...digits) => Number(digits.join("")),
  Pi: () => Math.PI,
  ExponentialE: () => Math.E,
  PositiveInfinity: () => Infinity,
  Floor: Math.floor,
  Ceil: Math.ceil,
  Max: Math.max,
  Min: Math.min,
  Degrees: (x) => (x * Math.PI) / 180,
  Factorial: factorial,
  Binomial: (n, k) => fallingFactorial(n, k) / factorial(k),
};

const ofComplex: Readonly<Record<string, (...numbers: Complex[]) => Complex>> = {
  Add: (...terms) => terms.reduce(add),
  Multiply: (...factors) => factors.reduce(multiply),
  Negate: negate,
  Divide: divide,
  Power: power,
  Sqrt: (a) => power(a, real(0.5)),
  Root: (a, index) => power(a, divide(real(1), index)),
  Abs: (a) => real(magnitude(a)),
  Sin: ({ re, im }) => ({ re: sin(re) * Math.cosh(im), im: cos(re) * Math.sinh(im) }),
  Cos: ({ re, im }) => ({ re: cos(re) * Math.cosh(im), im: -sin(re) * Math.sinh(im) }),
  Sinh: ({ re, im }) => ({ re: Math.sinh(re) * cos(im), im: Math.cosh(re) * sin(im) }),
  Cosh: ({ re, im }) => ({ re: Math.cosh(re) * cos(im), im: Math.sinh(re) * sin(im) }),
  Exp: exponential,
  Ln: logarithm,
  Log: (a, base) => divide(logarithm(a), logarithm(base)),
  ImaginaryUnit: () => ({ re: 0, im: 1 }),
};

export interface Value extends Complex {
  /** False if any step left the real numbers. */
  readonly isReal: boolean;
  /** True if any step was too large or too small for floating point. */
  readonly isOutOfRange: boolean;
}

/** NaN where it isn't defined, or isn't a number. `shake` gives a factor for each step whose result isn't exact. */
export function evaluate(tree: Tree, point: Point, shake?: () => number): Value {
  const exact = new Set<Tree>();
  let isReal = true;
  let isOutOfRange = false;
  function resultOf({ operator, operands: trees }: Branch): Complex {
    const operands = trees.map(numberOf);
    const simple = operands.every(({ im }) => im === 0) ? ofReals[operator] : undefined;
    const value =
      simple === undefined
        ? (ofComplex[operator]?.(...operands) ?? undefinedValue)
        : real(simple(...operands.map(({ re }) => re)));
    const size = Math.abs(value.re) + Math.abs(value.im);
    const hasVanished =
      size < 1e-290 &&
      ["Power", "Exp", "Multiply", "Divide"].includes(operator) &&
      operands.every((each) => magnitude(each) > 0);
    isOutOfRange ||= hasVanished || size === Infinity;
    isReal &&= value.im === 0;
    return value;
  }
  function numberOf(each: Tree): Complex {
    const value =
      typeof each === "object" ? resultOf(each) : real(typeof each === "number" ? each : point(each));
    if (shake === undefined) return value;
    // 1 + 1e-20 and cos(1e-10) are whole numbers only by rounding.
    const isExact =
      value.im === 0 &&
      Number.isSafeInteger(value.re) &&
      operandsOf(each).every((operand) => exact.has(operand));
    if (isExact) exact.add(each);
    return isExact ? value : multiply(value, real(shake()));
  }
  const value = numberOf(tree);
  return { ...value, isReal, isOutOfRange };
}
