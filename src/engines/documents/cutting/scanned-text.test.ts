import assert from "node:assert/strict";
import { test } from "node:test";
import { withLines } from "./scanned-text.ts";

test("handwriting that touches a printed line of a scan gets strips of its own, but blank paper doesn't", () => {
  const area = { page: 1, left: 0, right: 500, top: 100, bottom: 300 };
  const line = {
    page: 1,
    text: "Find the mass.",
    prose: "Find the mass.",
    indent: 60,
    baseline: 200,
    size: 10,
  };
  const stripsWith = (drawing: number) =>
    withLines({ text: "", style: "plain", indent: 0, markdown: "", area, drawing }, [line]).map(
      (strip) => `${strip.area?.top}-${strip.area?.bottom} ${strip.text}`,
    );
  assert.deepEqual(stripsWith(2_000), ["100-188 ", "188-203 Find the mass.", "203-300 "]);
  assert.deepEqual(stripsWith(560), ["100-300 Find the mass."]);
});
