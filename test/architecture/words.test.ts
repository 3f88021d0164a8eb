/** Texts that people read use the words of docs/style.md and docs/glossary.md. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { appTexts, documentTexts, phrasesIn, serverTexts } from "./words.ts";

const hint = "docs/style.md says how we write; test/architecture/phrases.ts has the list.";

test("the app uses the words of the glossary", () => {
  assert.deepEqual(phrasesIn(appTexts(), true), [], hint);
});

test("errors, descriptions and the command line do, too", () => {
  assert.deepEqual(phrasesIn(serverTexts(), false), [], hint);
});

test("so do the documents", () => {
  assert.deepEqual(phrasesIn(documentTexts(), false), [], hint);
});
