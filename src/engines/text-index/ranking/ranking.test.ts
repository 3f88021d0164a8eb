/** Terms, and the life of vectors in the index. The vectors are made up, so no model is needed. */

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { after, test } from "node:test";
import { crc32 } from "node:zlib";
import { assertEvery } from "#base/assert-every.ts";
import { cosine, normalized } from "../../embedder/port.ts";
import { indexFileName } from "../index-file.ts";
import { openTextIndex } from "../open.ts";
import type { SourceChange } from "../port.ts";
import { plainScan, scanFor } from "./scan.ts";
import { questionTerms } from "./terms.ts";
import { joinVectors, packVector } from "./vectors.ts";

const folder = await mkdtemp(join(tmpdir(), "lyceum-ranking-"));
const index = openTextIndex({ folder });
after(() => index.close().then(() => rm(folder, { recursive: true })));

const kind = "note";
const vectorOf = (text: string) =>
  normalized(Float32Array.from({ length: 100 }, (_, at) => Math.sin(crc32(text) * (at + 1))));
const note = (sourceId: string, bodies: readonly string[], course = "one", authorId = ""): SourceChange => ({
  change: "replace",
  kind,
  sourceId,
  part: "text",
  audiences: [course],
  entries: bodies.map((body) => ({ place: "", title: "", heading: "", body, authorId })),
});

async function fill(...changes: SourceChange[]): Promise<void> {
  await index.startOver(1);
  await index.apply(changes, 1);
}

/** Returns the texts that had no vector, in the order of their turns. */
async function embedAll(modelId = "first"): Promise<string[]> {
  const [next] = await index.textsToEmbed(modelId, 1);
  if (next === undefined) return [];
  await index.addVectors(modelId, [{ textKey: next.textKey, vector: vectorOf(next.text) }]);
  return [next.text, ...(await embedAll(modelId))];
}

const rank = (words: string, modelId = "first") =>
  index.rank({
    words,
    meaning: { modelId, isEnglishOnly: true, vector: vectorOf(words) },
    sources: [{ kind, sourceId: "a" }],
    withBareTitles: false,
    limit: 3,
  });

test("identifiers, keywords, operators and other scripts become terms", () => {
  for (const [question, terms] of Object.entries({
    "Why an IndentationError in read_csv?": "indentationerror indent error read_csv read csv",
    "What is a for loop good for?": "for loop good",
    "`is` or == in C++": "== c++ is",
    "What does not do?": "not",
    "What is it?": "",
    地球はPython: "地 球 地球 球は python",
    "Функции, функция, Größe": "функц gross",
  }))
    assert.equal(questionTerms(question).join(" "), terms);
});

test("both scans give the true cosine, and none for a missing vector", () => {
  const vectors = Array.from({ length: 700 }, (_, at) => vectorOf(String(at)));
  const joined = joinVectors([...vectors.map(packVector), null]);
  const question = vectorOf("650");
  for (const scan of [scanFor, plainScan]) {
    const cosines = new Float32Array(701);
    scan(question)(joined, cosines);
    assertEvery(vectors, (vector, at) => Math.abs(cosine(question, vector) - Number(cosines[at])) < 0.005);
    assert.equal(cosines[700], Number.NaN);
  }
});

test("courses take turns, and copies, edits and rebuilds reuse their vectors", async () => {
  await fill(note("a", ["a1", "a2", "a3"]), note("b", ["b1"], "two"));
  assert.deepEqual(await embedAll(), ["a1", "a3", "b1", "a2"]);
  await index.apply([note("copy", ["b1"]), note("a", ["a1", "edited"])], 2);
  assert.deepEqual(await embedAll(), ["edited"]);
  await fill(note("a", ["a1", "a2"]));
  assert.deepEqual(await embedAll(), ["a2"]);
});

test("a flood of posts only delays its author", async () => {
  await fill(note("a", ["page"]), note("b", ["spam 1", "spam 2", "spam 3"], "one", "mallory"));
  assert((await embedAll()).slice(0, 2).includes("page"));
});

test("after a change of model, words are found until the new vectors are there", async () => {
  await fill(note("a", ["moon", "sun"]));
  await embedAll();
  await index.textsToEmbed("one that never works", 1);
  assert.deepEqual(await embedAll(), []);
  const during = await rank("moon", "second");
  assert.deepEqual([during.entries[0]?.body, during.relevance, during.isIndexing], ["moon", null, true]);
  assert.equal((await embedAll("second")).length, 2);
  const done = await rank("moon", "second");
  assert.deepEqual([done.relevance?.toFixed(2), done.isIndexing], ["1.00", false]);
});

test("an English model doesn't judge a course in another language", async () => {
  await fill(note("a", ["Der Mond zieht das Meer an. ".repeat(30), "Die Sonne scheint."]));
  await embedAll();
  const { entries, relevance, coverage } = await rank("Sonne");
  assert.deepEqual([entries[0]?.body, relevance, coverage], ["Die Sonne scheint.", null, 1]);
});

test("a typo is corrected in any letter, but only to a form that the asker may read", async () => {
  await fill(note("a", ["shadow measured"]), note("draft", ["measuring"]));
  const typos = await index.unknownWords("hsadow ahadow hadow shaodw meesuring", [{ kind, sourceId: "a" }]);
  assert.deepEqual([...typos.values()], ["shadow", "shadow", "shadow", "shadow", null]);
  await fill({ change: "language", audience: "one", language: "es" }, note("a", ["poco voltaje"]));
  const spanish = await index.unknownWords("pico votlaje", [{ kind, sourceId: "a" }]);
  assert.deepEqual([...spanish.values()], [null, "voltaje"], "a short word may be a real one");
});

test("a vector is deleted with its text, even if it was still being made", async () => {
  await fill(note("a", ["kept"]), note("b", ["secret"]));
  await embedAll();
  await index.apply([note("b", ["late"])], 2);
  const late = await index.textsToEmbed("first", 1);
  await index.apply([{ change: "remove", kind, sourceId: "b" }], 3);
  await index.addVectors(
    "first",
    late.map(({ textKey, text }) => ({ textKey, vector: vectorOf(text) })),
  );
  const file = join(folder, indexFileName);
  const database = new DatabaseSync(file, { readOnly: true });
  assert.equal(database.prepare("select * from vectors").all().length, 1);
  database.close();
  await index.close();
  const bytes = await readFile(file);
  const stored = ["kept", "secret", "late"].filter((text) =>
    bytes.includes(Buffer.from(packVector(vectorOf(text)))),
  );
  assert.deepEqual(stored, ["kept"]);
});
