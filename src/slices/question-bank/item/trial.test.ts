/** What the editor tells an author about mathematical keys. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { JsonObject } from "#base/json.ts";
import { ItemResponse } from "./answering.ts";
import { ItemContent, tidied } from "./content.ts";
import { trialOf } from "./trial.ts";

const tried = (content: JsonObject, response: JsonObject = {}) =>
  trialOf({
    content: tidied(ItemContent.parse({ type: "math", text: "Which?", ...content })),
    seed: 1,
    response: ItemResponse.parse(response),
  });

test("keys are read while the question can't be saved, and only unlisted variables are reported", () => {
  const { trial, readings } = tried({
    answers: [{ text: "MC*q+v0" }, { text: "q+" }],
    variables: [{ name: "MC" }, { name: "v0" }],
  });
  assert.equal(trial, null);
  assert.deepEqual(readings.variables, [{ name: "q", kind: "real" }]);
  assert.match(readings.keys[0]?.reading ?? "", /MC/);
  assert.match(readings.keys[1]?.problem ?? "", /can't be calculated/);
});

test("a variable without effect, and a random value without its braces, get a warning", () => {
  const parameters = [{ name: "a", kind: "list", values: [-3] }];
  const warnings = (text: string) =>
    tried({ text: "Use x.", parameters, answers: [{ text }] }).trial?.warnings;
  assert.deepEqual(warnings("{{a}}*tan(x)"), []);
  assert.match(String(warnings("ax")), /write \{\{a\}\}/);
  assert.match(String(warnings("m*g/m")), /variable m has no effect/);
});

test("the author learns which letters of the key students would only get from the answer field", () => {
  const warnings = (text: string) =>
    tried({ text, answers: [{ text: "T = 2pi sqrt(L/g)" }] }).trial?.warnings;
  assert.match(String(warnings("A mass m hangs on a string of length L.")), /doesn't mention g separately/);
  assert.match(String(warnings("A weight $mg$ hangs on a string of length L.")), /mention g separately/);
  assert.deepEqual(warnings("Use m, g and L."), []);
  for (const text of ["(L, g)", "L > g", "x = L or x = g"])
    assert.match(
      String(tried({ text: "Use L.", answers: [{ text }] }).trial?.warnings),
      /mention g separately/,
      text,
    );
});

test("each answered step says why it's right or wrong", () => {
  const parts = ["x*x", "2x", "x+", ""].map((value, at) => ({ id: `s${at}`, value }));
  const gaps = parts.map(({ id }) => ({ id, kind: "math", prompt: "Next?", answers: [{ text: "x^2" }] }));
  const { trial } = tried({ type: "steps", gaps }, { parts });
  assert.deepEqual(
    trial?.explanations.map(({ step, reason, counterexample }) => [step, reason, counterexample !== null]),
    [
      [1, "equivalent", false],
      [2, "different", true],
      [3, "unreadable", false],
    ],
  );
});
