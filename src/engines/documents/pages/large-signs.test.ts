/** The positions are TeX's, for 10 pt. The font names no characters, as in many files. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Printed } from "../sample-pdfs.ts";
import { largeSignOf } from "./extension-font.ts";
import { rule, shown } from "./sample-pages.ts";

const large = (x: number, y: number, code: number): Printed =>
  `BT /X 10 Tf ${x} ${842 - y} Td <${code.toString(16).padStart(2, "0")}> Tj ET`;
const read = async (...page: Printed[]) =>
  (await shown(...page)).replaceAll(/!\[(.*?)\]\(image:[\w-]+\)/g, "$1").replaceAll("\\", "");

test("a sum keeps its sign, and its limits stay in its line", async () => {
  const limits: Printed[] = [[123.25, 87.5, "n", 7], large(120, 90.5, 0x58), [119.75, 111.8, "i=1", 7]];
  assert.equal(await read([102, 100, "s ="], ...limits, [133, 100, "x"]), "s = ∑ᵢ₌₁ⁿ x");
});

test("an integral and a product have their limits beside them", async () => {
  const integral: Printed[] = [large(100, 86.4, 0x5a), [114.4, 88.9, "1", 7], [110, 109.1, "0", 7]];
  assert.equal(await read(...integral, [121, 100, "f dx"]), "∫₀¹ f dx");
  const product: Printed[] = [large(120, 92.5, 0x51), [130, 103, "k", 7]];
  assert.equal(
    await read([72, 100, "Multiply:"], ...product, [136, 100, "p is small."]),
    "Multiply: ∏ₖ p is small.",
  );
});

test("the line of text above a sum isn't taken for its limit", async () => {
  const page: Printed[] = [[100, 86, "So we get:"], large(120, 90.5, 0x58), [133, 100, "x"]];
  assert.equal(await read(...page), "So we get:\n\n∑ x");
});

test("large brackets stay around their fraction, with their exponent", async () => {
  for (const [code, top, expected] of [
    [0x20, 82.9, "(1 - a/b)ᵗ"],
    [0x68, 88.9, "[1 - a/b]ᵗ"],
  ] as const) {
    const fraction: Printed[] = [[131, 93.2, "a"], rule(131, 97.5, 136), [131, 106.9, "b"]];
    const end: Printed[] = [large(137, top, code + 1), [147, top + 2, "t", 7]];
    assert.equal(await read(large(103, top, code), [113, 100, "1 -"], ...fraction, ...end), expected);
  }
});

test("a matrix between brackets made of pieces is written row by row", async () => {
  const bracket = (x: number, isRight: number) => [
    large(x, 79.9, 0x32 + isRight),
    large(x, 97.9, 0x34 + isRight),
  ];
  const cells = ["12", "34", "56"].flatMap((row, y) =>
    [...row].map((cell, x): Printed => [130 + 15 * x, 88 + 12 * y, cell]),
  );
  assert.equal(
    await read([102, 100, "A ="], ...bracket(120, 0), ...cells, ...bracket(150, 1)),
    "A = [1, 2; 3, 4; 5, 6]",
  );
});

test("a glyph with another code is known by its name, or by the character that the file gives it", () => {
  const textOf = (originalCharCode: number, unicode: string, name?: string) =>
    largeSignOf({ originalCharCode, unicode, width: 458, isSpace: false }, name)?.text;
  assert.equal(textOf(0x23, "✓", "parenleftbigg"), "(");
  assert.equal(textOf(0x01, "∫"), "∫");
  assert.deepEqual([textOf(0x01, "\u0012"), textOf(0x03, "\ufffd")], ["(", "("]);
  assert.equal(textOf(0x28, "("), "{");
});
