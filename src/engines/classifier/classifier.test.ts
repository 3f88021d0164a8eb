import assert from "node:assert/strict";
import test, { after } from "node:test";
import { builtInModel } from "../embedder/built-in.ts";
import { openEmbedder } from "../embedder/open.ts";
import { noEmbedder } from "../embedder/port.ts";
import { createClassifier, type TextEmbedder } from "./classifier.ts";

const embedder = openEmbedder(builtInModel);
after(() => embedder.close());

const topics = () => createClassifier(new URL("./testdata/topics.txt", import.meta.url), ["food", "weather"]);

test("texts are sorted by meaning, even without a word from the examples", async () => {
  const classifier = topics();
  await classifier.prepare(embedder);
  const [snow, pasta] = await classifier.classify(embedder, ["heavy snowfall forecast", "spaghetti recipe"]);
  assert(snow !== undefined && snow.weather > 0.55, JSON.stringify(snow));
  assert(pasta !== undefined && pasta.food > 0.55, JSON.stringify(pasta));
});

test("without a model, texts are sorted by their spelling", async () => {
  const [result] = await topics().classify(noEmbedder, ["its rainning"]);
  assert(result !== undefined && result.weather > 0.6, JSON.stringify(result));
});

test("no one waits while the examples are embedded with a new model", async () => {
  const stuck: TextEmbedder = { model: embedder.model, embed: () => new Promise(() => {}) };
  assert.deepEqual(await topics().classify(stuck, ["pizza"]), await topics().classify(noEmbedder, ["pizza"]));
});

test("if the model fails on the examples, they are embedded again later", async () => {
  const classifier = topics();
  await classifier.prepare({ model: embedder.model, embed: noEmbedder.embed });
  await classifier.prepare(embedder);
  const texts = ["spaghetti recipe"];
  assert.notDeepEqual(
    await classifier.classify(embedder, texts),
    await classifier.classify(noEmbedder, texts),
  );
});
