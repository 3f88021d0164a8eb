import assert from "node:assert/strict";
import { test } from "node:test";
import { charactersOf } from "./glyphs.ts";

test("a text font keeps its letters, even if its name contains that of a font of large operators", () => {
  const place = { left: 0, right: 5, baseline: 10, size: 10, angle: 0, order: 0, isAfterSpace: false };
  const read = (name: string) =>
    charactersOf([{ ...place, text: "X", font: { name, isMonospace: false, isType3: false } }], [])[0]?.text;
  for (const name of ["ArnoPro-SmText", "ArialMTExtraBold", "TimesInternational"])
    assert.equal(read(name), "X", name);
  for (const name of ["CMEX10", "MTEX", "esint10", "LMMathExtension10-Regular"]) assert.ok(!read(name), name);
});
