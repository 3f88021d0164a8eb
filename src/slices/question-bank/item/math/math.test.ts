import assert from "node:assert/strict";
import { test } from "node:test";
import { withTranslatedTexts } from "#kernel/declare/server-text.ts";
import { ItemResponse, ItemScore } from "../answering.ts";
import { ItemContent, type ItemContentInput } from "../content.ts";
import type { MathForm } from "../parts.ts";
import { problemsOf } from "../problems.ts";
import { score } from "../score.ts";
import { show } from "../show.ts";
import { solutionOf } from "../solution.ts";
import { variantOf } from "../variant.ts";

const itemOf = (content: Omit<ItemContentInput, "text">) =>
  variantOf(ItemContent.parse({ text: "Solve it.", ...content }), 1);
const scored = (key: string, text: string, form: MathForm = "any") =>
  score(itemOf({ type: "math", answers: [{ text: key, form }] }), ItemResponse.parse({ text }));

/** A key, answers that mean the same, and answers that don't. */
const examples: readonly (readonly [string, string[], string[], MathForm?])[] = [
  ["x^2-1", ["(x+1)(x-1)", "-1 + x*x", "x²−1"], ["x^2+1", "y^2-1", "x^2-1.000001", "10^20-10^20"]],
  [String.raw`\frac{\sqrt{2}}{2}`, ["1/sqrt(2)", "sin(pi/4)", "x = 2^(-1/2)"], ["0.7071", "sqrt(2)"]],
  ["7/2", ["3 1/2", "3,5", String.raw`3\frac{1}{2}`], ["31/2"]],
  ["abs(x)", ["sqrt(x^2)", "|x|"], ["x"]],
  ["sqrt(x-30)", ["(x-30)^(1/2)"], ["sqrt(x-31)"]],
  ["2ln(x)", ["ln(x^2)"], ["lg(x^2)"]],
  ["y = 2x+1", ["2y - 4x = 2", "1+2x = y", "2x+1"], ["y = 2x", "y < 2x+1", "0 = 0", "y = y"]],
  ["-3 < x <= 5", ["5 >= x > -3"], ["-3 <= x <= 5", "-3 < x", "-3 > x >= 5"]],
  ["x > 2", ["-2x < -4"], ["-2x > -4", "x >= 2"]],
  [String.raw`1\pm\sqrt{2}`, ["1-sqrt(2), 1+sqrt(2)"], ["1+sqrt(2)"]],
  ["(1, 2)", ["(2/2, 2)"], ["(2, 1)", "[1, 2)"]],
  ["(1+i)^2", ["2i"], ["2"]],
  ["n!/(n-1)!", ["n"], ["n-1"]],
  ["2(x+1)(x-1)", ["(x-1)*2*(1+x)"], ["2x^2-2", "2(x^2-1)", "(2x+2)(x-1)", "1(2x^2-2)"], "factored"],
  ["x^2+2x+1", ["1+2x+x^2"], ["(x+1)^2", "x^2+x+x+1", "x(x+2)+1"], "expanded"],
  ["3/2", ["3(1/2)"], ["3 1/2"]],
  ["ln(|x|)", ["ln(abs(x))"], ["ln(x)"]],
  ["|x+30|", ["|30+x|"], ["x+30"]],
  ["1099511627776", ["2^{40}"], ["1099511627777"]],
  ["(x-1)(x+1)=0", ["0=(1+x)(x-1)"], ["x^2-1=0"], "factored"],
  [
    "6x(x+2)",
    ["-6x(-x-2)", "2*3x(2+x)"],
    ["2x(3x+6)", "(6x^2+12x)x^0", "(6x^2+12x)((((1^{99})^{99})^{99})^{99})^{99}"],
    "factored",
  ],
  ["(x-2)^2", [], ["x*(x-4+4/x)"], "factored"],
  ["2^2*3", ["3*2*2"], ["12", "2*6"], "factored"],
  ["x^2+2x+1=0", ["1+2x+x^2=0"], ["(x+1)^2=0", "(x+1)^{1+1}=0"], "expanded"],
  ["2x", [], ["x+x"], "simplified"],
  ["ln(x)+ln(y)", [], ["ln(xy)"], "expanded"],
  ["120", ["120"], ["5!"], "simplified"],
  ["2/3", ["2/3"], ["4/6", "1/3+1/3"], "simplified"],
  ["a^2b+a*b^2", ["ab(a+b)", "ba (a+b)", String.raw`ab\left(a+b\right)`], ["ab(a-b)"]],
  ["3xy(2x+1)", ["3y*x*(1+2x)"], ["6x^2y+3xy", "xy(6x+3)"], "factored"],
  ["x*sin(x)+x*y*ln(x)", ["xsin(x)+xyln(x)"], ["xcos(x)+xyln(x)"]],
  ["e^x*sqrt(x)*arctan(x)", ["e^xsqrt(x)arctan(x)"], ["e^xsqrt(x)tan(x)"]],
  [String.raw`\theta x+\theta`, ["theta(x+1)"], ["theta(x-1)"]],
  ["|x|+x", ["x+|x|"], ["2x", "10^{20}-10^{20}+2x"]],
];

test("equivalent answers are accepted, and others aren't", () => {
  for (const [key, right, wrong, form] of examples) {
    for (const text of right) assert.equal(scored(key, text, form).fraction, 1, `${text} is ${key}`);
    for (const text of wrong) assert.equal(scored(key, text, form).fraction, 0, `${text} isn't ${key}`);
  }
  assert.match(scored("(x+1)^2", "x^2+2x+1", "factored").feedback, /isn't fully factored/);
});

test("a power equals its expansion, although that loses digits near a root", () => {
  for (const term of ["-1", "y"]) {
    let row = [1];
    for (let degree = 1; degree <= 9; degree++) {
      row = [...row, 0].map((each, at, above) => each + (above[at - 1] ?? 0));
      const power = `(x+(${term}))^${degree}`;
      const sum = row.map((each, at) => `${each}*x^${degree - at}*(${term})^${at}`).join("+");
      const results = [scored(power, sum), scored(sum, power), scored(power, `${sum}+0.001`)];
      assert.deepEqual(
        results.map(({ fraction }) => fraction),
        [1, 1, 0],
        power,
      );
    }
  }
});

test("no answer makes scoring throw or accept it", () => {
  const odd = [
    "|".repeat(40),
    "(".repeat(400),
    "9^9^9^9",
    "999!",
    "\\int x dx",
    "constructor",
    "1/0",
    "\\frac",
    "f()",
    "\\text{six}",
    "inf-inf",
  ];
  for (const text of odd) assert.notEqual(scored("x", text).fraction, 1, text);
});

test("a key must be readable, and have the form that it requires", () => {
  const problems = (text: string, form: MathForm) =>
    problemsOf(itemOf({ type: "math", answers: [{ text, form }] })).length;
  assert.deepEqual(
    [problems("x+1", "any"), problems("x+", "any"), problems("(x+1)^2", "expanded")],
    [0, 1, 1],
  );
});

test("each step shows its hint, hides its key and earns its share", () => {
  const item = itemOf({
    type: "steps",
    gaps: [
      {
        id: "1",
        kind: "math",
        prompt: "Differentiate.",
        hint: "Use the power rule.",
        answers: [{ text: "3x^2" }],
      },
      { id: "2", kind: "number", prompt: "At 2?", numbers: [{ value: "12" }] },
    ],
  });
  assert.deepEqual(problemsOf(item), []);
  const shown = JSON.stringify(show(item, { shuffle: false }));
  assert.ok(shown.includes("power rule") && !shown.includes("3x"));
  assert.equal(score(item, ItemResponse.parse({ parts: [{ id: "1", value: "x*3x" }] })).fraction, 0.5);
});

test("our feedback is translated, and the author's isn't", () => {
  const item = itemOf({ type: "math", answers: [{ text: "x + C" }], feedbackIfWrong: "Try again." });
  const { feedback } = score(item, ItemResponse.parse({ text: "x" }));
  assert.deepEqual(
    withTranslatedTexts(ItemScore, { feedback }, () => "Deutsch"),
    { feedback: "Deutsch\n\nTry again." },
  );
});

test("a random value is one number, whatever stands next to it", () => {
  const parameters = [{ name: "a", kind: "list" as const, values: [-3] }];
  const item = itemOf({ type: "math", parameters, answers: [{ text: "{{a}}^2*e^(2{{a}})" }] });
  const typed = ["9e^(-6)", solutionOf(item).response.text, "-9e^(-1)"];
  assert.deepEqual(
    typed.map((text) => score(item, ItemResponse.parse({ text })).fraction),
    [1, 1, 0],
  );
});
