/** From a question to its passages, with the real index and model. The passages and their vectors are generated. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { openEmbedder } from "#engines/embedder/open.ts";
import type { Embedder } from "#engines/embedder/port.ts";
import { openTextIndex } from "#engines/text-index/open.ts";
import type { Source, TextIndex } from "#engines/text-index/port.ts";
import { rankPassages } from "#slices/search/api.ts";
import { median, milliseconds, quantile } from "./cluster/figures.ts";
import { generatedVector } from "./vectors/generated.ts";

interface Options {
  readonly rounds: number;
  readonly sample: boolean;
  readonly print: (line: string) => void;
}

const passagesPerSource = 200;
const wordsPerPassage = 60;
const vocabularySize = 20_000;

export async function bench(options: Options): Promise<void> {
  const embedder = openEmbedder(builtInModel);
  try {
    await embedder.embed(["start"], "question");
    for (const count of options.sample ? [1_000] : [1_000, 100_000]) await measure(count, embedder, options);
  } finally {
    await embedder.close();
  }
}

async function measure(count: number, embedder: Embedder, { rounds, print }: Options): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "lyceum-bench-retrieval-"));
  const textIndex = openTextIndex({ folder });
  const sources = Array.from({ length: count / passagesPerSource }, (_, at) => ({
    kind: "book",
    sourceId: `${at}`,
  }));
  try {
    const { id } = present(await embedder.model(), "the model works");
    const buildMs = await timed(() => fill(textIndex, sources, id));
    const ask = (question: string) =>
      timed(() => rankPassages({ textIndex, embedder }, { question, sources, limit: 10 }));
    const firstMs = await ask(words(4));
    const [fresh, repeated]: [number[], number[]] = [[], []];
    while (fresh.length < 30 * rounds) {
      const question = `What is ${words(4)}?`;
      fresh.push(await ask(question));
      repeated.push(await ask(question));
    }
    const megabytes = Math.round((await textIndex.status()).bytes / 1024 ** 2);
    const spread = (times: number[]) =>
      `p50 ${milliseconds(median(times))}, p99 ${milliseconds(quantile(times, 0.99))}`;
    print(`${count.toLocaleString("en")} passages: ${spread(fresh)}`);
    print(`  without embedding the question: ${spread(repeated)}`);
    print(
      `  first question ${milliseconds(firstMs)}, build ${milliseconds(buildMs)}, ${megabytes} MB on disk`,
    );
  } finally {
    await textIndex.close();
    rmSync(folder, { recursive: true });
  }
}

async function fill(index: TextIndex, sources: readonly Source[], modelId: string): Promise<void> {
  await index.startOver(1);
  let made = 0;
  for (const source of sources) {
    const passage = () => ({
      place: "",
      title: "",
      heading: words(2),
      body: `The and ${words(wordsPerPassage)}`,
    });
    const entries = Array.from({ length: passagesPerSource }, passage);
    await index.apply([{ ...source, change: "replace", part: "text", audiences: ["course"], entries }], 0);
    const texts = await index.textsToEmbed(modelId, passagesPerSource);
    await index.addVectors(
      modelId,
      texts.map(({ textKey }) => ({ textKey, vector: generatedVector(made++) })),
    );
  }
}

/** As in a language, a few words are frequent and most are rare (Zipf's law). */
function words(count: number): string {
  return Array.from(
    { length: count },
    () => `w${Math.floor(vocabularySize ** Math.random()).toString(36)}`,
  ).join(" ");
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}
