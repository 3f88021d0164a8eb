/** Typed answers are compared as people mean them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { ItemResponse } from "./answering.ts";
import { ItemContent, type ItemContentInput } from "./content.ts";
import { problemsOf } from "./problems.ts";
import { score } from "./score.ts";
import { solutionOf } from "./solution.ts";
import { variantOf } from "./variant.ts";

type Key = Pick<ItemContentInput, "answers" | "numbers" | "isCaseSensitive">;

/** The share of the points, which must be the same for a whole question and for a gap. */
function share(key: Key, text: string): number | null {
  const isNumber = key.numbers !== undefined;
  const whole = ItemContent.parse({ type: isNumber ? "numeric" : "short_text", text: "Which?", ...key });
  const gaps = [{ id: "1", kind: isNumber ? "number" : "text", ...key }];
  const inGap = ItemContent.parse({ type: "gap_text", text: "[[1]]", gaps });
  assert.deepEqual(problemsOf(whole), []);
  const { fraction } = score(variantOf(whole, 1), ItemResponse.parse({ text }));
  assert.equal(
    score(variantOf(inGap, 1), ItemResponse.parse({ parts: [{ id: "1", value: text }] })).fraction,
    fraction,
  );
  return fraction;
}

test("texts that people can't tell apart are the same answer, whichever is the key", () => {
  for (const [one, other] of [
    ["1914–1918", "1914-1918"],
    ["1914 — 1918", "1914‑1918"],
    ["isn't", "isn´t"],
    ["isn’t", "isn`t"],
    ["Hawaiʻi", "hawai'i"],
    ["«oui»", '"oui"'],
    ["\u06a9تاب", "\u0643تاب"],
    ["ا\u06ccران", "ا\u064aران"],
    ["București", "Bucureşti"],
    ["vitamin C", "vitamin \u0421"],
    ["20 °C", "20 ℃"],
    ["and so on…", "and so on..."],
    ["1948", "١٩٤٨"],
    ["1000000", "1,000,000"],
    ["12 500 km", "12500 km"],
  ] as const) {
    assert.equal(share({ answers: [{ text: one }] }, other), 1, other);
    assert.equal(share({ answers: [{ text: other }] }, one), 1, one);
  }
  assert.equal(share({ answers: [{ text: "1914–19\\d\\d", match: "pattern" }] }, "1914-1918"), 1);
  assert.equal(share({ answers: [{ text: "*–1918", match: "wildcard" }] }, "1914-1918"), 1);
});

test("differences that can be the point of a question still count", () => {
  for (const [key, typed] of [
    ["x²", "x2"],
    ["é", "e"],
    ["`", "'"],
    ["1.000", "1000"],
    ["1,2", "12"],
    ["ρ", "p"],
    ["l", "1"],
  ] as const)
    assert.equal(share({ answers: [{ text: key }] }, typed), 0, typed);
  assert.equal(share({ answers: [{ text: "1,000" }], isCaseSensitive: true }, "1000"), 0);
  assert.equal(share({ answers: [{ text: "–" }, { text: "-", credit: 0 }] }, "-"), 0);
});

test("numbers can be grouped, and written in any script", () => {
  for (const [value, typed] of [
    ["1.414213562", "1.414 213 562"],
    ["3.1415926535", "3,14159 26535"],
    ["6.02214076e23", "6.022 140 76 × 10²³"],
    ["1250000", "12,50,000"],
    ["-3.5", "\u200f—٣٫٥"],
    ["1234", "۱٬۲۳۴"],
    ["0.75", "३/४"],
    ["٤٢", "42"],
    ["٢ × (3 − 1)²", "８"],
  ] as const)
    assert.equal(share({ numbers: [{ value }] }, typed), 1, typed);
  assert.equal(share({ numbers: [{ value: "12" }] }, "1 2"), null);
});

test("whole numbers of any length are exact, in keys, formulas and ranges", () => {
  for (const [value, exact] of [
    ["18446744073709551615", 2n ** 64n - 1n],
    ["18,446,744,073,709,551,615", 2n ** 64n - 1n],
    ["2^64 - 1", 2n ** 64n - 1n],
    ["-2^63", -(2n ** 63n)],
    ["9007199254740991", 2n ** 53n - 1n],
    ["fact(25) / 5", 3102242008666197196800000n],
    ["7^100 % 1000", 1n],
    ["10^400 + 1", 10n ** 400n + 1n],
  ] as const) {
    const shares = [-1n, 0n, 1n, 2n].map((off) => share({ numbers: [{ value }] }, String(exact + off)));
    assert.deepEqual(shares, [0, 1, 0, 0], value);
  }
  for (const key of [
    { value: "10^20", tolerance: 1 },
    { value: "10^20 - 1", match: "range", upTo: "10^20 + 1" },
  ] as const)
    assert.deepEqual(
      ["1e20", "100000000000000000001", "100000000000000000002"].map((typed) =>
        share({ numbers: [key] }, typed),
      ),
      [1, 1, 0],
    );
  assert.equal(share({ numbers: [{ value: "2^64", match: "relative", tolerance: 1 }] }, "1.84e19"), 1);
});

test("without a tolerance, every decimal of a written key counts", () => {
  const long = "0.1000000000000000001";
  for (const [value, typed, expected] of [
    ["0.1", long, 0],
    [long, "0.1", 0],
    ["403.2079999999999", "403.208", 1],
    ["2", "1.99999999999999999999", 0],
    [long, "1,000000000000000001e-1", 1],
    ["0.1", "0.10000000000000000000", 1],
    ["0.1", "1/10", 1],
    ["1/3", "0.33333333333333333333", 1],
    ["0.1 + 0.2", "0.3", 1],
  ] as const)
    assert.equal(share({ numbers: [{ value }] }, typed), expected, `${typed} for ${value}`);
  assert.equal(share({ numbers: [{ value: "0.1", tolerance: 0.01 }] }, long), 1);
  const content = ItemContent.parse({ type: "numeric", text: "How much?", numbers: [{ value: long }] });
  assert.equal(solutionOf(variantOf(content, 1)).response.text, long);
});

test("long whole numbers keep their digits in variables, texts and solutions", () => {
  const parameters = [{ name: "n", kind: "formula", formula: "2^64" }];
  const numbers = [{ value: "n - 1" }];
  const variant = variantOf(
    ItemContent.parse({ type: "numeric", text: "{{n}}, {{=6.02e23}}", parameters, numbers }),
    1,
  );
  assert.equal(variant.text, "18446744073709551616, 6.02e+23");
  assert.equal(solutionOf(variant).response.text, "18446744073709551615");
});

test("an answer that repeats the question goes to a person, and one that solves it counts", () => {
  const keyOf = {
    numeric: (value: string) => ({ numbers: [{ value }] }),
    math: (text: string) => ({ answers: [{ text }] }),
    short_text: (text: string) => ({ answers: [{ text, match: "wildcard" }] }),
  };
  for (const [type, text, key, copied, solved] of [
    ["numeric", "What is 144 / 12?", "12", ["144/12"], ["12", "12.0"]],
    ["numeric", "What is 144 divided by 12?", "12", ["144/12"], ["12"]],
    ["numeric", "Write $\\frac{3}{4}$ as a decimal.", "0.75", ["3/4", "3 / 4"], ["0.75"]],
    ["numeric", "What is 10^3?", "1000", ["10^3"], ["1000"]],
    ["numeric", "Which is larger, 2/3 or 3/5?", "2/3", [], ["2/3"]],
    ["numeric", "3 of 4 balls are red. What share is that?", "0.75", [], ["3/4"]],
    ["math", "Factor $x^2-5x+6$.", "(x-2)(x-3)", ["x^2-5x+6", "6-5x+x*x"], ["(x-3)(x-2)", "(2-x)(3-x)"]],
    ["math", "Factor x² − 5x + 6 completely.", "(x-2)(x-3)", ["x^2-5x+6"], ["(x-3)*(x-2)"]],
    ["math", "Expand $f(x) = (x+1)^2$.", "x^2+2x+1", ["(x+1)^2", "(1+x)(x+1)"], ["1+2x+x^2"]],
    ["math", "Simplify $\\frac{x^2-1}{x-1}$.", "x+1", ["(x^2-1)/(x-1)"], ["1+x"]],
    ["math", "Simplify sin(x)^2 + cos(x)^2.", "1", ["sin(x)^2+cos(x)^2"], ["1"]],
    ["math", "What is 3 * 4?", "12", ["3*4", "4*3"], ["12"]],
    ["math", "Differentiate $e^x$.", "e^x", [], ["e^x", "exp(x)"]],
    ["math", "Differentiate $(x+1)^2$.", "2x+2", [], ["2(x+1)"]],
    ["short_text", "Is it peat or sand?", "*peat*", ["is it peat or sand"], ["It's peat"]],
  ] as const) {
    const variant = variantOf(ItemContent.parse({ type, text, ...keyOf[type](key) }), 1);
    for (const typed of [...copied, ...solved])
      assert.equal(
        score(variant, ItemResponse.parse({ text: typed })).fraction,
        solved.some((each) => each === typed) ? 1 : null,
        `${text} ${typed}`,
      );
  }
});

test("an equation that always holds is no solution, but a calculation is", () => {
  const shareOf = (key: string, text: string) =>
    score(
      variantOf(ItemContent.parse({ type: "math", text: "Solve it.", answers: [{ text: key }] }), 1),
      ItemResponse.parse({ text }),
    ).fraction;
  assert.deepEqual(
    ["1 = 1", "x = x", "2/2 = 1", "x = 1.0 = 1"].map((text) => shareOf("x = 1", text)),
    [0, 0, 1, 1],
  );
  assert.equal(shareOf("x = 1, y = 2", "1 = 1, 2 = 2"), 0);
});
