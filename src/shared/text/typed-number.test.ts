/** Typed numbers, and what they can mean. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { readNumber } from "./typed-number.ts";

const read = (text: string) => {
  const found = readNumber(text);
  if (found.kind === "ambiguous") return found.readings.join(" or ");
  return found.kind === "none" ? "none" : found.value;
};

test("a number that can be read in two ways is not guessed", () => {
  assert.equal(read("1,250"), "1.25 or 1250");
  assert.equal(read("1.250"), "1.25 or 1250");
  assert.equal(read("-1,000"), "-1 or -1000");
  assert.equal(read("12.500"), "12.5 or 12500");
});

test("a number that can be read in one way is read so, wherever it was written", () => {
  const cases: Readonly<Record<string, number>> = {
    "8": 8,
    "8.5": 8.5,
    " 8,5 ": 8.5,
    "8,50": 8.5,
    "8.": 8,
    ",5": 0.5,
    "0,250": 0.25,
    "1250": 1_250,
    "1250,500": 1_250.5,
    "1,234.5": 1_234.5,
    "1.234,5": 1_234.5,
    "1,234,567": 1_234_567,
    "1,23,456": 123_456,
    "١٢٫٥": 12.5,
    "1 250": 1_250,
    "1\u00a0250,5": 1_250.5,
    "1\u202f250": 1_250,
    "1’250.50": 1_250.5,
    "−3": -3,
    "８.５": 8.5,
  };
  for (const [text, value] of Object.entries(cases)) assert.equal(read(text), value, text);
});

test("what is no number is none", () => {
  for (const text of [
    "",
    " ",
    ".",
    ",",
    "A",
    "1.2.3",
    "1,23,45",
    "1..2",
    "12e3",
    "0x10",
    "1 2",
    "5 %",
    "=1+1",
  ])
    assert.equal(read(text), "none", text);
});

test("whatever number is written, by whichever rule, is among its readings", () => {
  for (let hundredths = 0; hundredths < 2_000_000; hundredths += 997)
    for (const [thousands, decimal] of [
      [",", "."],
      [".", ","],
      [" ", ","],
      ["'", "."],
      ["", "."],
    ] as const) {
      const [whole = "", decimals = ""] = (hundredths / 100).toFixed(2).split(".");
      const text = `${whole.replaceAll(/\B(?=(\d{3})+$)/g, thousands)}${decimal}${decimals}`;
      assert.equal(read(text), hundredths / 100, text);
    }
});
