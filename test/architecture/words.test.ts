/** Texts that people read use the words of docs/style.md and docs/glossary.md. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { filesUnder, root } from "./imports.ts";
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

test("a comment names its subject, instead of starting with “Of”", () => {
  const files = ["src", "web/src"].flatMap((folder) => filesUnder(folder));
  const riddles = files.filter((file) => readFileSync(join(root, file), "utf8").includes("/** Of "));
  assert.deepEqual(riddles, [], "Write “The title of its file.”, not “Of its file.”");
});
