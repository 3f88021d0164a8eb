import assert from "node:assert/strict";
import { test } from "node:test";
import { systemRandom } from "#base/random.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { questionsFromText } from "./from-text.ts";
import { vocabularyOf } from "./vocabulary.ts";

const meanings = {
  ">=": "tests whether the left number reaches a lower bound",
  ">": "compares two scores and picks the strictly higher one",
  "#": "starts a comment that the interpreter ignores",
};

function questionsOf(markdown: string) {
  const passage = { sourceId: "notes", title: "Notes", place: "", heading: "", text: markdown, markdown };
  return Array.fromAsync(
    questionsFromText({
      passages: [passage],
      asked: [],
      embedder: noEmbedder,
      random: systemRandom,
      signal: new AbortController().signal,
    }),
  );
}

test("operators stay what they are in the keys and options of generated questions", async () => {
  const markdown = Object.entries(meanings)
    .map(([sign, meaning]) => `- ${meaning}: **${sign}**`)
    .join("\n");
  const questions = await questionsOf(markdown);
  assert.equal(questions.length, 3);
  for (const { key, distractors, text } of questions) {
    assert.equal(key, Object.entries(meanings).find(([, meaning]) => text.includes(meaning))?.[0]);
    assert.deepEqual([key, ...distractors].sort(), Object.keys(meanings).sort());
  }
});

test("the title of a step and a row of figures give no question", async () => {
  assert.deepEqual(await questionsOf("1. **Draw.** A circle for the field of view, dots for stars."), []);
  assert.deepEqual(await questionsOf("- Rigel: about 12,000 kelvin"), []);
});

test("an option gets no article or capital that the text doesn't give it", () => {
  const words = vocabularyOf(["Recursion is a technique.", "An endless call raises a RecursionError."]);
  assert.equal(words.inSentence("Recursion"), "recursion");
  assert.deepEqual(["recursion", "endless call", "technique"].map(words.articleOf), ["", "an", "a"]);
});
