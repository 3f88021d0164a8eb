/** The names and signs of the grammar, with their spellings in plain text and TeX. */

/** From `{ meaning: "one spelling, another" }` to the meaning of each spelling. */
const bySpelling = (table: Readonly<Record<string, string>>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(table).flatMap(([meaning, spellings]) =>
      spellings.split(", ").map((spelling) => [spelling, meaning] as const),
    ),
  );

export const functions = bySpelling({
  Sin: "sin, sen",
  Cos: "cos",
  Tan: "tan, tg",
  Cot: "cot, cotg, ctg",
  Sec: "sec",
  Csc: "csc, cosec",
  Arcsin: "arcsin, asin, arcsen",
  Arccos: "arccos, acos",
  Arctan: "arctan, atan, arctg",
  Sinh: "sinh, senh",
  Cosh: "cosh",
  Tanh: "tanh",
  Coth: "coth",
  Sech: "sech",
  Csch: "csch, cosech",
  Arsinh: "arsinh, arcsinh, asinh",
  Arcosh: "arcosh, arccosh, acosh",
  Artanh: "artanh, arctanh, atanh",
  Exp: "exp",
  Ln: "ln",
  Log: "log, lg",
  Sqrt: "sqrt, wurzel, raiz, raíz, racine",
  Cbrt: "cbrt",
  Abs: "abs",
  Sign: "sgn, sign",
  Floor: "floor",
  Ceil: "ceil",
  Max: "max",
  Min: "min",
  Factorial: "factorial",
  Binomial: "binom, binomial",
  Divide: "frac",
});

export const constants = bySpelling({
  Pi: "pi, π",
  ExponentialE: "e",
  ImaginaryUnit: "i",
  PositiveInfinity: "inf, infty, infinity, oo, unendlich, infinito, infini",
});

/** The name of each Greek letter. Those that look like Latin ones are left out, as in TeX. */
export const greekLetters = bySpelling({
  alpha: "α",
  beta: "β",
  gamma: "γ",
  delta: "δ",
  epsilon: "ε",
  zeta: "ζ",
  eta: "η",
  theta: "θ",
  kappa: "κ",
  lambda: "λ",
  mu: "μ",
  nu: "ν",
  xi: "ξ",
  pi: "π",
  rho: "ρ",
  sigma: "σ",
  tau: "τ",
  phi: "φ",
  chi: "χ",
  psi: "ψ",
  omega: "ω",
  Gamma: "Γ",
  Delta: "Δ",
  Theta: "Θ",
  Lambda: "Λ",
  Sigma: "Σ",
  Phi: "Φ",
  Psi: "Ψ",
  Omega: "Ω",
  hbar: "ħ",
});

/** Words that stand for a sign, in lowercase. */
export const words = bySpelling({
  "∨": "or, oder, ou, ó, أو",
  "∧": "and, und, et, و",
  "∪": "union",
  "∈": "in",
  "°": "deg",
});

/** Letters that are a word in some places, and a variable in others. */
export const letterWords = bySpelling({ "∨": "o, v", "∧": "y", "∪": "U, u" });

/** Whole answers that stand for a set, in lowercase. */
export const phrases = bySpelling({
  "∅": "none, no solution, no solutions, keine lösung, sin solución, no tiene solución, pas de solution",
  ℝ: "all real numbers, all reals, alle reellen zahlen, todos los reales, tous les réels",
});

/** Other ways to type a sign. */
export const signs = bySpelling({
  "*": "×, ·, ⋅, ∙, •, ∗",
  "/": "÷, :, ∕",
  "^": "**, ˆ",
  "≤": "<=, =<, ⩽, ≦",
  "≥": ">=, ⩾, ≧",
  "≠": "!=, <>, =/=",
  "=": "==, ≈",
  "±": "+/-",
  "<": "⟨, 〈",
  ">": "⟩, 〉",
  "∅": "Ø, ø",
  "∖": "\\",
});

/** What TeX's commands are in plain text. Functions and Greek letters have the same names in both. */
export const texCommands = bySpelling({
  "": "left, right, mleft, mright, big, Big, bigl, bigr, Bigl, Bigr, displaystyle",
  " ": "quad, qquad",
  "*": "cdot, times, ast",
  "/": "div",
  "±": "pm",
  "∓": "mp",
  "<": "lt, langle",
  ">": "gt, rangle",
  "≤": "le, leq, leqslant",
  "≥": "ge, geq, geqslant",
  "≠": "ne, neq",
  "=": "approx",
  "∞": "infty",
  "∈": "in",
  "∪": "cup",
  "∩": "cap",
  "∖": "setminus, backslash",
  "∅": "emptyset, varnothing",
  "∨": "lor, vee",
  "∧": "land, wedge",
  "|": "vert, mid",
  " abs(": "lvert",
  " floor(": "lfloor",
  " ceil(": "lceil",
  ")": "rvert, rfloor, rceil, rparen",
  "(": "lparen",
  "[": "lbrack",
  "]": "rbrack",
  "{": "lbrace",
  "}": "rbrace",
  " frac": "dfrac, tfrac",
  "°": "degree, circ",
  "'": "prime",
  " e": "exponentialE",
  " i": "imaginaryI",
  l: "ell",
  ℝ: "R",
});
