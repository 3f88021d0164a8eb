/** Sentences stay whole in any language. Flashcards and quotations are made of them. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { partsOf } from "./parts.ts";
import { sentenceGap } from "./sentence-ends.ts";

const plainEnds = [
  ["**Torf** ist ein Boden aus Resten von Pflanzen, z. B. Moos oder Schilf.", "Er ist nass."],
  ["La turba viene de plantas, p. ej. Sphagnum.", "¿Dónde crece?"],
  ["Торф состоит из мха, т. е. Sphagnum.", "Он влажный."],
  ["पीट एक मिट्टी है।", "यह गीली है।"],
  ["ما هو الخث؟", "هو تربة."],
  ["The depth is 42.", "Dr. Moss has measured it."],
];

test("a quick split knows abbreviations, and the marks of other scripts", () => {
  for (const sentences of plainEnds)
    assert.deepEqual(
      sentences
        .join(" ")
        .split(sentenceGap)
        .map((each) => each.trim()),
      sentences,
    );
});

test("a passage isn't cut at an ordinal or an unknown abbreviation either", () => {
  for (const sentences of [
    ...plainEnds,
    ["Torf wurde im 19. Jahrhundert gestochen.", "Friedrich II. König von Preußen befahl es."],
    ["Das gilt bzgl. Wasser und lt. Gesetz.", "Sonst nicht."],
    ["彼は「泥炭は燃える。」と言った。"],
    ["Болото лежит у г. Тверь.", "Оно большое."],
  ])
    assert.deepEqual(
      partsOf(sentences.join(" ")).map(({ markdown }) => markdown),
      sentences,
    );
});
