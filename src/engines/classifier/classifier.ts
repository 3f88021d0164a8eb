/** Sorts short texts by what they mean. It learns from a file of examples, with whichever embedding model is in use. */
import { fileURLToPath } from "node:url";
import { present } from "#base/assert.ts";
import { batchesOf } from "#base/batches.ts";
import type { Embedder } from "../embedder/port.ts";
import { readExamples, savedVectors } from "./examples.ts";
import { type FeatureWeights, learnFeatures } from "./features.ts";
import { mapInSteps } from "./in-steps.ts";
import { fitRegression, type Predict } from "./regression.ts";

export type TextEmbedder = Pick<Embedder, "model" | "embed">;

/** The probability of each label. They add up to 1. */
export type Probabilities<Label extends string> = Readonly<Record<Label, number>>;

export interface Classifier<Label extends string> {
  /**
   * One result for each text. It goes by spelling alone, which is less accurate, while the embedder is off or busy, and
   * until the examples are embedded with a model that is new to this process.
   */
  classify(embedder: TextEmbedder, texts: readonly string[]): Promise<Probabilities<Label>[]>;
  /** Waits until the examples are embedded with this model. For evaluations, which must not depend on timing. */
  prepare(embedder: TextEmbedder): Promise<void>;
}

/** Small enough that passages of new materials get their turn in between. */
const batchSize = 32;

/** More examples, from the file of another classifier. `labels` says which of ours each of its labels is. */
export interface BorrowedExamples<Label extends string> {
  readonly file: URL;
  readonly labels: Readonly<Record<string, Label>>;
}

/** `file` is explained in `examples.ts`. It's read at the first use. */
export function createClassifier<const Label extends string>(
  file: URL,
  labels: readonly Label[],
  borrowed: readonly BorrowedExamples<NoInfer<Label>>[] = [],
  weights?: FeatureWeights,
): Classifier<Label> {
  const files = [{ file, labels: Object.fromEntries(labels.map((label) => [label, label])) }, ...borrowed];
  let loading: ReturnType<typeof readFiles> | undefined;
  let bySpelling: Promise<Predict> | undefined;
  let byMeaning: { readonly modelId: string; readonly fitting: Promise<Fitting> } | undefined;

  function load() {
    loading ??= readFiles(files, weights);
    return loading;
  }

  async function fit(embeddings: readonly Float32Array[]): Promise<Predict> {
    const { examples, features } = await load();
    const vectors = await mapInSteps(examples, ({ label, text }, at) => ({
      ...features.vectorOf(text, embeddings[at]),
      label: labels.indexOf(label as Label),
    }));
    const size = { features: features.count(embeddings[0]?.length ?? 0), labels: labels.length };
    return fitRegression(vectors, size);
  }

  async function fitWith(embedder: TextEmbedder, modelId: string): Promise<Fitting> {
    const { examples } = await load();
    const lookUps = new Map(
      files.map((each) => [each.file, savedVectors(fileURLToPath(each.file), modelId)]),
    );
    const saved = await mapInSteps(examples, (example) => lookUps.get(example.file)?.(example.text));
    const texts = examples.map(({ text }) => text);
    const fitting: Fitting = {
      isQuick: !saved.includes(undefined),
      predict: embedMissing(embedder, texts, saved).then((embeddings) => {
        fitting.isQuick = true;
        if (embeddings !== null) return fit(embeddings);
        // The next call tries again.
        if (byMeaning?.modelId === modelId) byMeaning = undefined;
        return null;
      }),
    };
    return fitting;
  }

  async function startFitting(embedder: TextEmbedder): Promise<Fitting | undefined> {
    const modelId = (await embedder.model())?.id;
    if (modelId === undefined) return undefined;
    if (byMeaning?.modelId !== modelId) byMeaning = { modelId, fitting: fitWith(embedder, modelId) };
    return byMeaning.fitting;
  }

  return {
    async classify(embedder, texts) {
      const fitting = await startFitting(embedder);
      const fitted = fitting?.isQuick ? await fitting.predict : null;
      const embeddings = fitted === null ? null : await embedder.embed(texts, "passage");
      if (fitted === null || embeddings === null) bySpelling ??= fit([]);
      const predict = (embeddings && fitted) ?? ((await bySpelling) as Predict);
      const { features } = await load();
      return texts.map((text, at) => {
        const probabilities = predict(features.vectorOf(text, embeddings?.[at]));
        const entries = labels.map((label, index) => [label, probabilities[index]]);
        return Object.fromEntries(entries) as Probabilities<Label>;
      });
    },
    async prepare(embedder) {
      await (await startFitting(embedder))?.predict;
    },
  };
}

async function readFiles(files: readonly BorrowedExamples<string>[], weights: FeatureWeights | undefined) {
  const examples = files.flatMap(({ file, labels }) =>
    readExamples(fileURLToPath(file)).map(({ label, text }) => ({
      file,
      text,
      label: present(labels[label], `a known label instead of ${label} in ${file}`),
    })),
  );
  return {
    examples,
    features: await learnFeatures(
      examples.map(({ text }) => text),
      weights,
    ),
  };
}

interface Fitting {
  /** Whether all examples have their vectors, so that a caller can wait for the result. */
  isQuick: boolean;
  /** Null if the embedder failed. */
  readonly predict: Promise<Predict | null>;
}

/** A vector for each text: the saved one, or a new one. Null if the embedder fails. */
export async function embedMissing(
  embedder: TextEmbedder,
  texts: readonly string[],
  saved: readonly (Float32Array | undefined)[],
): Promise<Float32Array[] | null> {
  const missing = texts.filter((_text, at) => saved[at] === undefined);
  const made: Float32Array[] = [];
  for (const batch of batchesOf(missing, batchSize)) {
    const vectors = await embedder.embed(batch, "index").catch(() => null);
    if (vectors === null) return null;
    made.push(...vectors);
  }
  return saved.map((vector) => vector ?? (made.shift() as Float32Array));
}
