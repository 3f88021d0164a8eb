import assert from "node:assert/strict";
import { test } from "node:test";
import { keyTermsOf } from "./key-terms.ts";
import { withSlideTerms } from "./slide-terms.ts";

async function termsOf(slides: readonly (readonly [string, string])[], kind = "slide") {
  const opening = ["River science", "River science with Ada Lovelace, School of Earth and Climate, spring"];
  const passages = [opening, ...slides].map(([heading = "", markdown = ""], at) => ({
    sourceId: "deck",
    title: "Rivers",
    place: `${kind}=${at + 1}`,
    heading,
    markdown,
  }));
  return withSlideTerms(await keyTermsOf(passages, "file"), passages);
}
const oxbow = [
  "Oxbow lakes",
  "- Cut off from the river in a flood\n- Oxbow lakes slowly fill with mud",
] as const;

test("a title and a definition block each give one term, and only the block is certain", async () => {
  const terms = await termsOf([
    oxbow,
    ["Oxbow lakes (cont.)", "- Oxbow lakes shelter young fish, frogs, herons and rare plants"],
    ["Wasser messen", "Definition 1.2 (Abfluss) Volumen pro Sekunde durch einen Querschnitt"],
    ["What moves?", "- Sand and gravel roll along the bottom as *bedload*"],
  ]);
  assert.deepEqual(
    terms.map(({ term, passage, isCertain }) => [term, passage.place, isCertain]),
    [
      ["Oxbow lakes", "slide=2", false],
      ["Abfluss", "slide=4", true],
    ],
  );
  assert.equal(terms[1]?.definition, "Volumen pro Sekunde durch einen Querschnitt");
});

test("a certain term keeps its sentence, and a long slide is cut between sentences", async () => {
  const [delta, lake] = await termsOf([
    ["Deltas", "A **delta** is a fan of sediment that forms at the mouth of a river."],
    [oxbow[0], `${oxbow[1]}\n`.repeat(20)],
  ]);
  assert.deepEqual([delta?.isCertain, delta?.isDefinedBySlide], [true, undefined]);
  assert.ok(lake && lake.definition.length <= 400 && /(?:flood|mud)$/.test(lake.definition));
});

test("title slides, section slides, examples and pages of a book give no terms", async () => {
  assert.deepEqual(
    await termsOf([
      ["Oxbow lakes", "Oxbow lakes"],
      ["Example: Oxbow lakes", oxbow[1]],
    ]),
    [],
  );
  assert.deepEqual(await termsOf([oxbow], "page"), []);
});
