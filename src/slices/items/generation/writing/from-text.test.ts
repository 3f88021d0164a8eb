import assert from "node:assert/strict";
import { test } from "node:test";
import { systemRandom } from "#base/random.ts";
import { noEmbedder } from "#engines/embedder/port.ts";
import { questionsFromText } from "./from-text.ts";

const meanings = {
  ">=": "tests whether the left number reaches a lower bound",
  ">": "compares two scores and picks the strictly higher one",
  "#": "starts a comment that the interpreter ignores",
};

test("operators stay what they are in the keys and options of generated questions", async () => {
  const markdown = Object.entries(meanings)
    .map(([sign, meaning]) => `- ${meaning}: **${sign}**`)
    .join("\n");
  const passage = { sourceId: "signs", title: "Signs", place: "", heading: "", text: markdown, markdown };
  const questions = await Array.fromAsync(
    questionsFromText({
      passages: [passage],
      asked: [],
      embedder: noEmbedder,
      random: systemRandom,
      signal: new AbortController().signal,
    }),
  );
  assert.equal(questions.length, 3);
  for (const { key, distractors, text } of questions) {
    assert.equal(key, Object.entries(meanings).find(([, meaning]) => text.includes(meaning))?.[0]);
    assert.deepEqual([key, ...distractors].sort(), Object.keys(meanings).sort());
  }
});
