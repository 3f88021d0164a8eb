import assert from "node:assert/strict";
import { test } from "node:test";
import { ItemContent } from "../item/content.ts";
import { compareReadings } from "./compare-readings.ts";

const changesOf = (text: string, parameters: object[] = []) =>
  compareReadings(ItemContent.parse({ type: "math", text: "Solve it.", answers: [{ text }], parameters }));

test("keys that mean the same as in 0.4 aren't listed", () => {
  const keys = String.raw`-2x+1; (x-1)^2/3; e^(-k*t); 2pi r; 3+4i; sqrt(x); \frac{a}{b}; y = 2x; f(x) = x^2; x < -3; 2, 3; (1, 2); [1, 2]; x = \pm 2; 1 \pm \sqrt{2}; |x|; ln(x); log(x); arcsin(x); 1 <= x < 2; 3 > x > 1; v_0 t; x_i; \omega t; n!; 50%; 3 1/2; x^2/2 + C; 0,5; \infty; exp(x); \log_2(x); 1 < x < 2; x >= 2; \sqrt[3]{x}`;
  assert.deepEqual(
    keys.split("; ").flatMap((key) => changesOf(key)),
    [],
  );
  assert.deepEqual(["0.4 A", "entropy", "8"].flatMap(compareReadings), []);
});

test("keys that 0.4 misread are listed with both readings", () => {
  assert.deepEqual(changesOf("N0"), [{ key: "N0", before: "N\\cdot 0", after: "N_{0}" }]);
  assert.equal(compareReadings("x^0.5")[0]?.after, "x^{0.5}");
  assert.equal(changesOf("{{a}}^2", [{ name: "a", min: -3, max: 3, step: 1 }]).length, 1);
  assert.equal(changesOf("x +")[0]?.after, "");
});
