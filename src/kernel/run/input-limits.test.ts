/** Nonsense is refused before it's parsed, and valid input never is. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { z } from "zod";
import { type InputLimits, inputLimitsOf, largestInput, requireModest } from "./input-limits.ts";

const signIn = inputLimitsOf(z.strictObject({ email: z.string().max(254), password: z.string().max(200) }));

const codeOf = (json: string, limits: InputLimits) => {
  try {
    requireModest(json, limits);
    return "taken";
  } catch (error) {
    return (error as { readonly code: string }).code;
  }
};

test("a small form takes little, a list of texts as much as fits it", () => {
  assert.deepEqual(signIn, { bytesMax: 16_384, depthMax: 8, valuesMax: 1_000 });
  const page = inputLimitsOf(z.strictObject({ text: z.string().max(50_000).meta({ description: "…" }) }));
  assert.ok(page.bytesMax >= 50_000 * 12 && page.bytesMax < largestInput.bytesMax);
  const cells = z.strictObject({ cells: z.array(z.object({ points: z.number().nullable() })).max(5_000) });
  assert.ok(inputLimitsOf(cells).valuesMax >= 10_000);
  assert.equal(inputLimitsOf(z.strictObject({ any: z.string() })).bytesMax, largestInput.bytesMax);
  assert.deepEqual(inputLimitsOf(z.strictObject({ any: z.json() })), largestInput);
});

test("depth and values are counted outside of texts only", () => {
  const deep = (depth: number) => `{"email": ${"[".repeat(depth)}${"]".repeat(depth)}}`;
  assert.equal(codeOf(deep(7), signIn), "taken");
  assert.equal(codeOf(deep(8), signIn), "invalid_input");
  assert.equal(codeOf(`{"email": [${"0,".repeat(2_000)}0]}`, signIn), "too_large");
  const text = `${"[".repeat(5_000)}"\\${",".repeat(5_000)}\\`;
  assert.equal(codeOf(JSON.stringify({ email: text, password: text }), signIn), "taken");
  // The parser reports unclosed text.
  assert.equal(codeOf('{"email": "[[[[[[[[[[[[[', signIn), "taken");
});
