/** A cross-encoder: it reads a question together with each text, which is slower and more exact than comparing vectors. */
export interface Reranker {
  /** How well each text answers the question, from 0 to 1. Null if there is no model, or if it's broken or busy. */
  score(question: string, texts: readonly string[]): Promise<readonly number[] | null>;
  close(): Promise<void>;
}

/** Leaves every order as it is. */
export const noReranker: Reranker = { score: async () => null, close: async () => {} };
