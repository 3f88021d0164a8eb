/** What people type for the keys that courses have. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { counterexampleFor, explainKeys, mathKeyProblems } from "./explain.ts";
import { type MathQuestion, namesIn } from "./key.ts";
import { matchMath } from "./match-math.ts";

/** A key, answers that are right, answers that are wrong, and answers that a person must grade. */
type Row = readonly [key: string, right: string[], wrong: string[], unclear?: string[]];
type Options = Partial<MathQuestion> & { readonly language?: string };

const questionOf = (key: string, options: Options = {}): MathQuestion => ({
  text: "",
  answers: [{ text: key, credit: 1, feedback: "" }],
  ...options,
});

/** A right answer must also be right as the preview draws it. */
function check(rows: readonly Row[], options: Options = {}): void {
  const faults = rows.flatMap(([key, right, wrong, unclear = []]) =>
    [...right, ...wrong, ...unclear].flatMap((typed) => {
      const match = (text: string) => matchMath(questionOf(key, options), text, options);
      const { credit, reason, reading } = match(typed);
      if (credit !== (unclear.includes(typed) ? null : Number(right.includes(typed))))
        return `${typed} for ${key}: ${reason}, read as ${reading}`;
      return credit === 1 && match(reading).credit !== 1 ? `${typed} is drawn as ${reading}` : [];
    }),
  );
  assert.deepEqual(faults, []);
}

test("names are read with the question's variables", () => {
  check([
    [
      "N0*e^(-k*t)",
      ["N_0 e^(-kt)", "N₀exp(-kt)", "N(t) = N0/e^(kt)", "No*e^(-kt)", "N0e^-kt"],
      ["0", "N0*e^(k*t)"],
      ["N0e^(-kt"],
    ],
    ["R1*R2/(R1+R2)", ["1/(1/R1+1/R2)", "R_ges = R1R2/(R2+R1)"], ["2R/3"], ["r1r2/(r1+r2)"]],
    ["A*cos(omega*t)", ["Acos(ωt)", "A\\cos\\omega t", "A Cos(omega t)"], ["Asin(ωt)"], ["Acos(wt)"]],
    ["a*sin(x)", ["asin(x)", "a sen x"], ["arcsin(x)"]],
    ["1.5*alpha", ["1'5 alfa"], ["15 alfa"]],
    ["m*u", ["mu"], ["μ"]],
    ["Δx/Δt", ["Delta x/Delta t"], ["Δt/Δx"], ["x/t"]],
    ["x^2", ["x²", "x**2", "f'(x) = x*x", "dy/dx=x^2"], ["y^2"], ["x2", "X^2", "idk", "x^2-", "sqr(x)"]],
    ["12", ["$12", "12 €", "= 12.", "24:2", "24/2 = 12"], ["13"], ["12 m", "1 2", "11 = 12"]],
  ]);
  check([["MC/(1+i)^2", ["MC(1+i)^-2"], ["MC/(2i)"], ["CM/(1+i)^2"]]], {
    variables: ["MC", "i"].map((name) => ({ name, kind: "real" })),
  });
});

test("a letter in the other case only counts if the question's text leaves no doubt", () => {
  check([["2R", ["2r"], []]], { text: "A circle has the radius R." });
  check([["2R", [], ["2r"]]], { text: "A ring has the radii r and R." });
  check([["2R", [], [], ["2r"]]], { text: "Use R. ![A ring](image:1)" });
});

test("a missing bracket follows the convention if there is one, and never costs the points silently", () => {
  check([
    ["K^0.3*L^0.7", ["L^.7K^.3", "K^0,3 L^0,7"], ["K^0.7*L^0.3", "0.21"]],
    ["sqrt(x)", ["x^0.5", "√x", "Wurzel(x)"], ["x/2"], ["x^1/2"]],
    ["m*v^2/2", ["1/2 m v^2", "1/2mv^2", "½mv²", "0,5mv^2", "\\frac12mv^2"], ["mv^2"]],
    ["1/(2x)", ["1/2/x"], ["1/2*x"], ["1/2x"]],
    ["m*v/(q*B)", ["mv/(qB)", "mv/qB", "rmax = m.v/(q.B)"], ["mv/q*B"], ["mv/q B"]],
    ["a*c/b", ["a/b c"], [], ["a/bc"]],
    ["sin(2x)", ["sin 2x", "2sinxcosx", "2 sin x cos x"], ["2sin x"], ["sin2(x)"]],
    ["ln(x)/ln(2)", ["log2(x)", "log_2 x", "log(x)/log(2)"], ["ln(x/2)"], ["log(x)/ln 2"]],
    ["arctan(x)", ["tan^-1(x)", "\\tan^{-1}x"], ["tan(x)^-1"]],
  ]);
});

test("a comma is a decimal sign where nothing else makes sense, and otherwise the language decides", () => {
  for (const language of ["en", "de"])
    check(
      [
        ["100*1.05^t", ["100*1,05^t", "100(1,05)^t"], []],
        ["x/2", ["0,5x", "y = 0,5x"], []],
        ["(1, 2)", ["(1,2)", "(1;2)", "P(1|2)", "y=2, x=1"], ["(2,1)"]],
        ["0.5, 2", ["0,5; 2", "2, 0,5", "0.5,2"], []],
      ],
      { language },
    );
  check(
    [
      ["2.5", ["2,5", "2.5"], []],
      ["2, 5", [], [], ["2,5"]],
      ["1250", ["1.250", "1 250"], [], ["1,250"]],
      ["1.25", ["1,250"], [], ["1.250"]],
    ],
    { language: "de" },
  );
  check(
    [
      ["2.5", [], [], ["2,5"]],
      ["2, 5", ["2,5"], []],
      ["1250", ["1,250"], ["1.250"]],
    ],
    { language: "en" },
  );
});

test("solutions can be in any order, but the values of a system belong to their names", () => {
  check([
    [
      "x = 2, x = 3",
      ["x = 3 or x = 2", "x1=3; x2=2", "L={2;3}", "x=2 o x=3", "2 y 3", "x ∈ {2, 3}"],
      ["2", "2, 3, 4", "y=2, y=3"],
      ["(2, 3)"],
    ],
    ["x = 0 or 3", ["3 und 0"], ["x = 0", "x = 0 or 7"]],
    ["±2", ["x1,2 = +-2", "+/-2", "-2, 2"], ["2"]],
    [
      "x = 1, y = 2",
      ["y=2 and x=1", "(1, 2)", "(y, x) = (2, 1)", "x=1 y y=2", "x=1 y=2"],
      ["x=2, y=1", "2, 1"],
    ],
    ["Y = 1000; r = 0.05", ["r=5% Y=1000"], []],
    ["C1*e^x + C2*e^(2x)", [], [], ["C2 e^x + C1 e^(2x)"]],
    ["x + y = 1", ["E: y + x = 1"], []],
    ["5x", ["x/0,2"], []],
    ["1, 1, 2", ["2, 1, 1"], [], ["1, 2, 2"]],
    ["{}", ["no solution", "∅"], ["0"]],
    ["F = m*a", ["ma = F", "am"], ["a = F*m"], ["a = F/m"]],
  ]);
});

test("intervals and inequalities are compared by the numbers that they allow", () => {
  check([
    [
      "x < -1 or x >= 3",
      ["(-inf,-1)U[3,inf)", "x≥3, x<-1", "ℝ∖[-1; 3)", "]-∞;-1[ ∪ [3;∞["],
      ["x<-1 and x>=3", "x<-1 or x>3", "3<=x<-1"],
    ],
    ["[0, 5)", ["0<=t<5", "x>=0, x<5", "D = [0;5[", "{x | 0 ≤ x < 5}"], ["(0,5)", "[0,5]", "[0, 5.001)"]],
    ["x != 2", ["R\\{2}", "x<2 or x>2"], ["x = 2", "ℝ"]],
    ["-2 < x < 2", ["x in (-2, 2)"], ["|x| <= 2"], ["x^2 < 4"]],
    ["x > a", ["(a, oo)", "a < x"], ["x >= a", "x > 2a"]],
    ["(0, 3)", ["(0, 5) ∩ (-1, 3)"], ["(0, 3) \\ {1}"]],
    ["[0,1) U (1,oo)", ["[0,oo)\\{1}", "[0, inf) - {1}"], [], ["[0,6]-(1,2)"]],
    ["R", ["(-oo, oo)"], ["x > 0"]],
    ["sigma > 1", ["1 < σ"], ["x > 1"]],
  ]);
});

test("vectors and matrices are compared entry by entry", () => {
  check([
    [
      "<2, 4, 6>",
      ["(2,4,6)", "2[1,2,3]", "(2;4;6)^T", "2i + 4j + 6 k"],
      ["(2,6,4)", "(2,4)", "2", "2i^2+4j+6k"],
    ],
    [
      "[[1,2],[3,4]]",
      ["[1,2;3,4]", "(1 2; 3 4)", "1/2*((2, 4), (6, 8))"],
      ["[[1,3],[2,4]]", "(1,2,3,4)"],
      ["[[1, 2], [3, 4, 5]]"],
    ],
    ["(1, 2)", [], ["[1, 2]"]],
  ]);
});

test("an antiderivative can differ by a constant, and needs a letter for it", () => {
  check([
    [
      "(x+1)^2/2 + C",
      ["x^2/2 + x + c", "F(x) = K + x + 0.5x^2"],
      ["x^2/2 + x", "x^2/2 + C", "C"],
      ["(x^2+2x+C)/2"],
    ],
    ["ln|x| + C", ["ln|2x| + C"], ["ln(x) + C"]],
    ["{{0}}x^2 + C", ["C"], ["x + C"]],
    ["C", ["C"], ["0"]],
    ["I + G + C", ["C + I + G"], ["I + G + C + 1"]],
  ]);
});

test("variables only take the values of their kind and range", () => {
  check([
    ["(1/B)*sqrt(2*V*m/q)", ["sqrt(2*V*m/(q*B^2))"], ["sqrt(2*V*m/(q*B))"]],
    ["1/sqrt(1-v^2/c^2)", [], ["sqrt(1-v^2/c^2)"], ["c/sqrt(c^2-v^2)"]],
    ["(-1)^n", ["cos(n pi)"], ["-1^n"]],
    ["cos(x)", ["cosh(ix)"], []],
    ["3i", [], [], ["3j"]],
    ["x", [], ["sqrt(x^2)"]],
  ]);
  check([["x", ["sqrt(x^2)"], []]], { variables: [{ name: "x", kind: "positive" }] });
  check([["5-x", ["|x-5|"], ["|x-4|+1"]]], { variables: [{ name: "x", kind: "real", min: 0, max: 5 }] });
});

test("very large and very small numbers hide no difference", () => {
  check([
    ["2^64-1", ["18446744073709551615"], ["2^64"]],
    ["e^(-1000000t)", ["1/e^(10^6 t)"], ["0", "e^(-2000000t)"]],
    ["1/sqrt(1-v^2/9e16)", ["(1-(v/(3x10^8))^2)^-0.5"], ["1"]],
    ["inf", ["+∞"], ["-inf", "9^9^9", "1/0"]],
  ]);
});

test("the instructor learns what is odd about a key, and where an answer differs", () => {
  assert.deepEqual(explainKeys(questionOf("a*x/a")).keys[0]?.withoutEffect, ["a"]);
  assert.ok(mathKeyProblems(questionOf("a/bc"))[0]?.startsWith("Write either a/(bc) or a/b*c."));
  for (const key of ["price*2", "erf(x)", "f(x+y)"])
    assert.match(String(mathKeyProblems(questionOf(key))), /We don't know/);
  const example = counterexampleFor(questionOf("|x|"), "x");
  assert.equal(example?.answer, `-${example?.key}`);
});

test("the names that students get don't tell which letters of the question matter, or that a constant does", () => {
  const text = "Mass $m$, length $L$, angle $\\theta_0$ and gravity g. What's the period?";
  assert.deepEqual(namesIn(questionOf("2pi sqrt(L/g)", { text })), ["L", "g", "m", "theta_0"]);
  assert.deepEqual(namesIn(questionOf("x^2 + C")), ["x"]);
});

test("repeating the task, a wrong last step or the name of something else earns no points", () => {
  check(
    [
      ["x = 2", ["2", "x = 6/3"], [], ["3x+1=7", "3x=6", "2 = 2.02", "f(x) = 2"]],
      ["x < 2", ["2 > x"], [], ["3x+1<7"]],
    ],
    { text: "Solve 3x + 1 = 7." },
  );
  check([
    ["f'(x) = 2x", ["dy/dx = 2x"], [], ["f''(x) = 2x", "dx/dy = 2x"]],
    ["1/3", ["2/6 ≈ 0.33"], ["1 = 1/3 = 2"], ["1/3 = 0.336"]],
    ["0", [], [], ["e^(-1000)"]],
  ]);
});

test("what may be right in another notation goes to a person", () => {
  check([
    ["n(n-1)/2", ["binom(n, 2)"], ["n(n+1)/2"], ["n!/(2(n-2)!)"]],
    ["200*199", ["39800"], [], ["200!/198!"]],
    ["arccos(1/x)", [], [], ["arcsec(x)"]],
    ["1+i", [], ["1-I"], ["1+I"]],
    ["ln(x^2)", ["2ln|x|"], ["ln(x)"], ["2ln(x)"]],
    ["ln(x^2-1)", [], [], ["ln(x-1)+ln(x+1)"]],
    ["[0, 5]", [], ["<0, 6>"], ["<0, 5>"]],
    ["[[1,2],[3,4]]", [], [], ["1, 2; 3, 4"]],
    ["30", [], ["31°"], ["30°"]],
    ["(1, 2)", [], [], ["P(1, 2)"]],
    ["pi/2 + k*pi", [], ["pi/2"], ["(2n-1)pi/2"]],
  ]);
});

test("a form that teachers disagree about goes to a person", () => {
  for (const [form, text, typed] of [
    ["factored", "(2x+1)(x+1)", "2(x+1/2)(x+1)"],
    ["simplified", "sqrt(2)/2", "1/sqrt(2)"],
    ["simplified", "6x+12", "6(x+2)"],
  ] as const)
    check([[text, [text], [], [typed]]], { answers: [{ text, form, credit: 1, feedback: "" }] });
});
