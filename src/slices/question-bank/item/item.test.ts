/** Scoring, variants and what students may see, for each type of item. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { exampleItems } from "../fixtures.ts";
import { ItemResponse } from "./answering.ts";
import { ItemContent, type ItemContentInput, type ItemType, isGradedByHand } from "./content.ts";
import { calculate } from "./formula.ts";
import { fingerprintOf, withStoredIds } from "./part-ids.ts";
import { problemsOf } from "./problems.ts";
import { responseProblem } from "./response.ts";
import { samplesOf } from "./samples.ts";
import { score } from "./score.ts";
import { show } from "./show.ts";
import { solutionOf } from "./solution.ts";
import { sampleSeeds, variantOf } from "./variant.ts";

const examples = exampleItems("0".repeat(20));
const item = (type: ItemType, changes: Partial<ItemContentInput> = {}) =>
  ItemContent.parse({ ...examples[type], ...changes });
const earned = (content: ItemContent, response: object) =>
  score(variantOf(content, 1), ItemResponse.parse(response)).fraction;
const chosen = (content: ItemContent, ...tries: string[]) =>
  tries.map((ids) => earned(content, { optionIds: [...ids] }));
function typed(content: ItemContent, expected: Record<string, number | null>) {
  assert.deepEqual(
    Object.fromEntries(Object.keys(expected).map((text) => [text, earned(content, { text })])),
    expected,
  );
}

test("each type's solution gets full points, and what is shown has no key", () => {
  for (const { type } of Object.values(examples)) {
    const content = withStoredIds(item(type), null, () => crypto.randomUUID());
    assert.deepEqual(problemsOf(content), []);
    assert.equal(fingerprintOf(content), fingerprintOf(item(type)));
    for (const variant of sampleSeeds.map((seed) => variantOf(content, seed))) {
      const response =
        type === "file_upload" ? ItemResponse.parse({ fileIds: ["f"] }) : solutionOf(variant).response;
      assert.equal(responseProblem(variant, response), null);
      assert.equal(score(variant, response).fraction, isGradedByHand(type) ? null : 1, type);
      assert.equal(score(variant, ItemResponse.parse({ text: " " })).fraction, 0);
      assert.doesNotMatch(
        JSON.stringify(show(variant, { shuffle: false })),
        /credit|feedback|optionId|points|Polaris|tilt|"[a-d]"|\{\{/,
      );
    }
  }
});

test("the order of options tells nothing, even if the quiz doesn't shuffle", () => {
  const orders = (content: ItemContent) =>
    new Set(
      sampleSeeds.map((seed) =>
        show(variantOf(content, seed), { shuffle: false })
          .options.map(({ id }) => id)
          .join(""),
      ),
    );
  assert.deepEqual([...orders(item("single_choice"))], ["abc"]);
  assert(orders(item("matching")).size > 3 && orders(item("hotspot")).size > 3);
  const first = (count: number) => item("ordering", { options: item("ordering").options.slice(0, count) });
  assert(!orders(first(3)).has("abc"));
  assert.equal(orders(first(2)).size, 2);
  const lone = item("hotspot", { regions: item("hotspot").regions.slice(0, 1) });
  assert.deepEqual([[...orders(lone)], chosen(lone, "a")], [[""], [0]]);
});

test("partial and negative credit", () => {
  assert.deepEqual(chosen(item("single_choice"), "a", "b", "c", "ab", "z"), [1, 0.5, -0.25, 0, 0]);
  assert.deepEqual(chosen(item("multiple_choice"), "ab", "aa", "abc", "c"), [1, 0.5, 0, 0]);
  assert.deepEqual(
    chosen(item("multiple_choice", { scoring: "all_or_nothing" }), "ba", "a", "abc"),
    [1, 0, 0],
  );
  assert.deepEqual(chosen(item("ordering"), "bcda", "dcba"), [0.75, 0]);
  assert.deepEqual(chosen(item("ordering", { scoring: "position" }), "bcda", "abdc"), [0, 0.5]);
  assert.equal(earned(item("gap_text"), { parts: [{ id: "2", value: "27,3" }] }), 0.5);
  assert.equal(
    earned(item("matching"), {
      parts: [
        { id: "a", value: "a" },
        { id: "b", value: "a" },
      ],
    }),
    0.5,
  );
  const points = [
    [0.3, 0.2],
    [0.21, 0.11],
    [0.5, 0.45],
    [0.41, 0.41],
  ];
  assert.deepEqual(
    points.map(([x, y]) => earned(item("hotspot"), { point: { x, y } })),
    [1, 0, 0.25, 0],
  );
});

test("a final period is forgiven, unless it could mean something", () => {
  const answers = [
    ...["grey", "C++", "3.", "7", "etc.", "mitosis", "No"].map((text) => ({ text })),
    { text: "No.", credit: 0 },
    { text: "a+b", match: "pattern" as const },
    { text: "*", match: "wildcard" as const, credit: 0 },
  ];
  const right = ["Grey.", "C++.", "3.", "etc.", "aab"].map((text) => [text, 1]);
  const wrong = ["grey...", "C", "C.", "3", "7.", "etc", "No.", "aab.", "."].map((text) => [text, 0]);
  typed(item("short_text", { typos: 0, answers }), Object.fromEntries([...right, ...wrong]));
  typed(item("short_text", { typos: 1, answers }), { "Mitossis.": 1 });
});

test("typos are forgiven, but not another number or a listed wrong answer", () => {
  const correct = ["mitosis", "Apollo 11", "-12345", "Louis XVIII", "vitamin C", "sixty", "typical"].map(
    (text) => ({ text }),
  );
  typed(
    item("short_text", {
      typos: 2,
      answers: [...correct, { text: "miosis", credit: 0 }, { text: "*", match: "wildcard", credit: 0 }],
    }),
    {
      " MITOSIS ": 1,
      mitossis: 1,
      mitoiss: 1,
      miosis: 0,
      miposis: 0,
      meiosis: 0,
      "Apolo 11": 1,
      "Apollo 12": 0,
      "12345": 0,
      "Louis XVII": 0,
      "vitamin D": 0,
      sixth: 0,
      atypical: 0,
    },
  );
  typed(item("short_text", { isCaseSensitive: true, answers: [{ text: "toString" }] }), {
    tostring: 0,
    toStrng: 1,
  });
  typed(item("short_text", { answers: [{ text: "ab*ba\\*", match: "wildcard" }] }), {
    "AB-ba*": 1,
    "aba*": 0,
    abbax: 0,
  });
});

test("the keyboard doesn't decide whether a text is correct", () => {
  const keys = ["東京１", "ガス", "İstanbul", "Iğdır", "sık", "Straße", "5 µm", "−3", "x²"];
  typed(item("short_text", { typos: 0, answers: keys.map((text) => ({ text })) }), {
    東京1: 1,
    ｶﾞｽ: 1,
    istanbul: 1,
    ISTANBUL: 1,
    ığdır: 1,
    SIK: 1,
    sik: 0,
    STRASSE: 1,
    Strasse: 0,
    "5 μm": 1,
    "-3": 1,
    x2: 0,
  });
  const answers = [
    { text: "２＊３*", match: "wildcard" as const },
    { text: "第\\d章|（注）", match: "pattern" as const },
  ];
  typed(item("short_text", { answers }), { "2*3=6": 1, "2+3": 0, 第１章: 1, "（注）": 1, 注: 0 });
});

test("patterns match the whole answer, and always finish", () => {
  const pattern = (text: string) => item("short_text", { answers: [{ text, match: "pattern" }] });
  typed(pattern("(a+)+b|colou?r"), { ["a".repeat(500)]: 0, aab: 1, Color: 1, colors: 0 });
  for (const bad of [
    "(",
    "(a)\\1",
    "(a{1000}){1000}",
    "(.*a?){\u200b400}",
    ".{999}".repeat(80),
    `(${"a?".repeat(200)}){1000}`,
  ])
    assert.deepEqual(
      problemsOf(pattern(bad)).map(({ field }) => field),
      ["answers.0.text"],
    );
});

test("numbers as people type them", () => {
  const number = (key: object, more = {}) => item("numeric", { numbers: [key], units: [], ...more });
  typed(number({ value: "1,5" }), {
    "1.50": 1,
    "1,500": 1,
    "3/2": 1,
    "1 1/2": 1,
    "1½": 1,
    "15e-1": 1,
    "15×10⁻¹": 1,
    "−1.5": 0,
    "1/0": null,
    "1+0.5": null,
    "1.5 or 2": null,
  });
  typed(number({ value: "1e3" }), { "1,000": 1, "1 000": 1, "10³": 1, "1.000": 0 });
  typed(number({ value: "0.3", tolerance: 0.1 }), { "0.4": 1, "0.2": 1, "0.4001": 0 });
  typed(number({ value: "-2e-34", match: "relative", tolerance: 5 }), {
    "-2.1e-34": 1,
    "-2.2e-34": 0,
    "0": 0,
  });
  typed(number({ value: "1", upTo: "2", match: "range" }), { "2": 1, "2.01": 0 });
  typed(number({ value: "2.675", match: "digits", tolerance: 3 }), { "2.68": 1, "2.67": 0 });
  typed(number({ value: "-5" }, { units: [{ name: "$" }] }), {
    "-$5": 1,
    "− $ 5.00": 1,
    "$-5": 1,
    "-5 $": 1,
    "+$5": 0,
    "-$-5": null,
  });
  const units = [{ name: "m²" }, { name: "cm²", multiplier: 10_000 }];
  const unnamed = number({ value: "0.07" }, { units: units.slice(1), unitPenalty: 0 });
  assert(show(variantOf(unnamed, 1), { shuffle: false }).needsUnit);
  typed(number({ value: "0.07" }, { units, unitPenalty: 0.25 }), {
    "0,07m^2": 1,
    "700 cm²": 1,
    "0.07": 0.75,
    "0.07 kg": 0,
    "700 m²": 0,
  });
});

test("formulas follow the rules of arithmetic, and run nothing else", () => {
  const values = new Map([["a", 3]]);
  const results = {
    "-a^2": -9,
    "(-a)**2": 9,
    "2^a^2": 512,
    "2*(a+1)": 8,
    "round (1.005, 2)": 1.01,
    "log(e)+cos(pi())": 0,
    "0.1+0.2": 0.3,
    "80-80.1": -0.1,
    "2.8*6.9-19.28": 0.04,
    "0.1+0.2-0.3": 0,
    "(1+1/a)*a": 4,
    "9007199254740991-9007199254740990": 1,
    "floor(4.35*100)": 435,
    "ceil(0.07*100)": 7,
    "0.3%0.1": 0,
    "fmod(-7.5, 2)": -1.5,
    "cos(deg2rad(90))": 0,
    "sin(1e-20)": 1e-20,
  };
  for (const [formula, value] of Object.entries(results))
    assert.equal(calculate(formula, values).value, value, formula);
  for (const bad of [
    "",
    "a.constructor",
    "constructor(1)",
    "__proto__",
    "'1'",
    "a 2",
    "(1,5)*a",
    "1,250",
    "9^9^9",
    "1/0+1",
    "(".repeat(500),
  ])
    assert.notEqual(calculate(bad, values).problem, null, bad);
});

test("variants: values survive a corrected key, and clashes are found", async () => {
  const corrected = item("numeric", { numbers: [{ value: "v + t" }] });
  assert.deepEqual(
    (await samplesOf(corrected)).map(({ values }) => values),
    (await samplesOf(item("numeric"))).map(({ values }) => values),
  );
  const options = [
    { id: "a", text: "{{=a*a}}", credit: 1 },
    { id: "b", text: "{{=a+a}}" },
  ];
  const content = item("single_choice", {
    text: "\\frac{{{a}}}{2} {{other}}",
    options,
    parameters: [{ name: "a", max: 3 }],
  });
  assert.match(variantOf(content, 1).text, /^\\frac\{[123]\}\{2\} \{\{other\}\}$/);
  assert.deepEqual(
    new Set((await samplesOf(content)).map(({ answer, hasClash }) => `${answer} ${hasClash}`)),
    new Set(["1 false", "4 true", "9 false"]),
  );
  const broken = item("numeric", { numbers: [{ value: "1 / (t - t)" }] });
  assert.match(problemsOf(broken)[0]?.message ?? "", /no result for v = /);
  assert.equal(earned(broken, { text: "1" }), null);
});

test("answers that don't fit their question are refused", () => {
  const wrong: [ItemType, object][] = [
    ["single_choice", { optionIds: ["a", "b"] }],
    ["multiple_choice", { optionIds: ["a", "a"] }],
    ["true_false", { text: "true" }],
    ["ordering", { optionIds: ["a"] }],
    ["gap_text", { parts: [{ id: "3", value: "z" }] }],
    ["short_text", { text: "a".repeat(501) }],
    ["numeric", { text: " ".repeat(501) }],
    ["hotspot", { optionIds: ["a"], point: { x: 0, y: 0 } }],
    ["file_upload", { fileIds: ["a", "b"] }],
  ];
  for (const [type, response] of wrong)
    assert.notEqual(responseProblem(item(type), ItemResponse.parse(response)), null, type);
});
