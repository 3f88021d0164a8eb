/** Saves the built-in model's vectors for the examples of every classifier. See `src/engines/classifier/examples.ts`. */
import { globSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { present } from "#base/assert.ts";
import { embedMissing } from "#engines/classifier/classifier.ts";
import { encodeVectors, readExamples, savedVectors, vectorsPath } from "#engines/classifier/examples.ts";
import { builtInModel } from "#engines/embedder/built-in.ts";
import { openEmbedder } from "#engines/embedder/open.ts";

const root = join(import.meta.dirname, "../..");

/** Returns the paths of the files that lack a vector, and writes them unless `isCheck`. Only writing starts the model. */
export async function updateExampleVectors({ isCheck }: { readonly isCheck: boolean }): Promise<string[]> {
  const embedder = openEmbedder(builtInModel);
  const stale: string[] = [];
  try {
    const { id } = present(await embedder.model(), "the built-in model");
    for (const file of globSync("src/**/*.examples.txt", { cwd: root })) {
      const path = join(root, file);
      const texts = readExamples(path).map(({ text }) => text);
      const saved = texts.map(savedVectors(path, id));
      if (!saved.includes(undefined)) continue;
      stale.push(vectorsPath(file));
      if (isCheck) continue;
      const vectors = present(await embedMissing(embedder, texts, saved), "vectors from the built-in model");
      const byText = new Map(vectors.map((vector, at) => [texts[at] ?? "", vector]));
      writeFileSync(vectorsPath(path), encodeVectors(id, byText));
    }
  } finally {
    await embedder.close();
  }
  return stale;
}
