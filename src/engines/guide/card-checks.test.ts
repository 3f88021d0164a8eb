import assert from "node:assert/strict";
import { test } from "node:test";
import { present } from "#base/assert.ts";
import { isGoodCard } from "./card-checks.ts";
import { keyTermsOf } from "./key-terms.ts";
import { termKey } from "./usage.ts";

async function passes(markdown: string, heading = "") {
  const [card] = await keyTermsOf([{ sourceId: "notes", title: "Notes", place: "", heading, markdown }]);
  return isGoodCard(present(card, "the sentence defines a term"));
}

test("a card passes if one sentence says what its term is", async () => {
  for (const sentence of [
    "A **sonnet** is a poem of fourteen lines with a fixed scheme of rhymes.",
    "A **stanza**, also called a **strophe**, is a group of lines that blank space sets apart in a poem.",
    "Una rima es una **rima asonante** si solo coinciden las vocales finales de los versos.",
  ])
    assert(await passes(sentence), sentence);
  assert(await passes("Sonnet: a poem of fourteen lines with a fixed scheme of rhymes.", "Glossary"));
});

const faults = {
  "says too little": "A **sonnet** is a kind of short poem.",
  "only places its term among others":
    "A **sonnet** is one of the oldest forms that European poets still write.",
  "is hedged": "A **sonnet** is a common form that European poets have written for centuries.",
  "is circular":
    "A **rhyme scheme** is the scheme by which the lines of a finished poem rhyme at their ends.",
  "continues the text":
    "Unlike the ode, a **sonnet** is a poem of fourteen lines with a fixed scheme of rhymes.",
  "is about something else": "The reading of a line is **unique** if every syllable has a fixed stress.",
  "has a second thought":
    "A **sonnet** is a poem of fourteen lines with fixed rhymes; Petrarch wrote hundreds.",
  "ends in a reference":
    "A **sonnet** is a poem of fourteen lines with a fixed scheme of rhymes (see part b).",
  "defines another term too":
    "A **sonnet** is a poem of fourteen lines, and the turn after its eighth line is called a **volta**.",
};
for (const [fault, sentence] of Object.entries(faults))
  test(`a card waits if it ${fault}`, async () => assert.equal(await passes(sentence), false));

test("a term has one key, even if its singular ends like a plural", () => {
  for (const [one, many] of Object.entries({ Lichen: "lichens", bias: "biases", kidney: "kidneys" }))
    assert.equal(termKey(one), termKey(many));
  assert.notEqual(termKey("reinforcer"), termKey("reinforcement"));
});
