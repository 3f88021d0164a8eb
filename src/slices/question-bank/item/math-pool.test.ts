import assert from "node:assert/strict";
import { test } from "node:test";
import { ItemContent } from "./content.ts";
import { matchResultInPool, scoreWithoutMath } from "./math-pool.ts";
import { variantOf } from "./variant.ts";

const creditFor = async (key: string, typed: string) =>
  (await matchResultInPool({ key, text: "" }, typed)).credit;

test("a unit can be left out, and its power can be written in either way", async () => {
  for (const key of ["0.5 m/s²", "0.5 m/s^2"]) {
    for (const typed of ["0.5", "1/2 m/s^2", "0.50m/s²"]) assert.equal(await creditFor(key, typed), 1, typed);
    for (const typed of ["5 m/s²", "0.5 m/s", "0.5 km/s^2"])
      assert.equal(await creditFor(key, typed), 0, typed);
  }
});

test("a unit that the key doesn't have isn't a mistake", async () => {
  for (const typed of ["400 m", "0.4 km"]) assert.equal(await creditFor("400", typed), null);
  assert.equal(await creditFor("400", "40"), 0);
});

test("other slices can't score mathematics on the main thread", () => {
  const content = ItemContent.parse({ type: "math", text: "Double x.", answers: [{ text: "2x" }] });
  assert.throws(() => scoreWithoutMath(variantOf(content, 1), null), /scoreInPool/);
});
