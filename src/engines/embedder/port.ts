/** Turns texts into vectors that are close together if the texts mean similar things. */

/**
 * What a text is for, the most urgent first. Someone is waiting for a `question` or a `passage`. `index` is a passage
 * that is embedded in the background.
 */
export const embeddingUses = ["question", "passage", "index"] as const;
export type EmbeddingUse = (typeof embeddingUses)[number];

/** The cosines from which a text is about a question, or at least close to it. They differ from model to model. */
export interface GateThresholds {
  readonly answer: number;
  readonly closest: number;
}

export interface EmbeddingModel {
  /** Vectors can only be compared if they were made with the same id. */
  readonly id: string;
  readonly name: string;
  readonly gate: GateThresholds;
  readonly isEnglishOnly: boolean;
}

export interface EmbedderStatus {
  /** The name of the model. Null if it's turned off. */
  readonly model: string | null;
  /** Why the model doesn't work, and what to do. */
  readonly problem: string | null;
  /** Null while no process is running. */
  readonly processId: number | null;
}

/** Null always means that the model is off, broken or too busy. Callers go on with words alone. */
export interface Embedder {
  /** Doesn't start the model. */
  model(): Promise<EmbeddingModel | null>;
  /** A vector of length 1 for each text. Only the beginning of a long text counts. */
  embed(texts: readonly string[], use: EmbeddingUse): Promise<readonly Float32Array[] | null>;
  /** Those of `words` that are in the model's vocabulary, so they are neither typos nor nonsense. */
  knownWords(words: readonly string[]): Promise<readonly string[] | null>;
  status(): Promise<EmbedderStatus>;
  close(): Promise<void>;
}

/** The embedder of a node whose model is turned off. */
export const noEmbedder: Embedder = {
  model: async () => null,
  embed: async () => null,
  knownWords: async () => null,
  status: async () => ({ model: null, problem: null, processId: null }),
  close: async () => {},
};

/** The cosine similarity of two vectors of length 1. */
export function cosine(one: Float32Array, other: Float32Array): number {
  let sum = 0;
  for (let at = 0; at < one.length; at++) sum += (one[at] ?? 0) * (other[at] ?? 0);
  return sum;
}

/** The same direction with length 1. */
export function normalized(vector: Float32Array): Float32Array {
  const length = Math.sqrt(cosine(vector, vector)) || 1;
  return vector.map((value) => value / length);
}
