/** Some families of models were trained with a few words before each text. These are from their model cards. */
import type { ModelSource } from "./source.ts";

type Prefixes = Pick<ModelSource, "questionPrefix" | "passagePrefix">;

const families: readonly (Prefixes & { readonly name: RegExp })[] = [
  { name: /nomic-embed/i, questionPrefix: "search_query:", passagePrefix: "search_document:" },
  { name: /\be5\b/i, questionPrefix: "query:", passagePrefix: "passage:" },
  {
    name: /embeddinggemma/i,
    questionPrefix: "task: search result | query:",
    passagePrefix: "title: none | text:",
  },
  {
    name: /mxbai-embed|bge-\w+-en/i,
    questionPrefix: "Represent this sentence for searching relevant passages:",
    passagePrefix: "",
  },
];

/** The prefixes for a model, by its name or the name of its file. Empty if we know of none. */
export function usualPrefixes(modelName: string): Prefixes {
  const { questionPrefix = "", passagePrefix = "" } = families.find(({ name }) => name.test(modelName)) ?? {};
  return { questionPrefix, passagePrefix };
}
