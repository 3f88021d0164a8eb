/** What is compared about a text: its meaning, its wording, and the few words that turn a statement around. */
import { hash } from "node:crypto";
import { crc32 } from "node:zlib";
import { LRUCache } from "lru-cache";
import { type Embedder, normalized } from "#engines/embedder/port.ts";
import { searchTerms } from "#engines/text-index/ranking/terms.ts";
import { wordsIn } from "./quotes.ts";

export interface Wording {
  /** Stems and decisive words, in the order of their first use. */
  readonly terms: ReadonlySet<string>;
  /** Runs of four characters, most of which survive a typo. */
  readonly grams: ReadonlySet<string>;
  /** Negations, numbers, signs and directions, in order. Embeddings hardly see them. */
  readonly decisive: string;
}

const anyOf = (words: string) => new RegExp(`^(?:${words.split(/\s+/).join("|")})$`, "u");
const negation =
  anyOf(`not? non none never neither nor no(?:thing|body|where) without cannot unable hardly rarely lacks? fails?
  (?:is|are|was|were|do|does|did|ca|could|wo|would|should|must|has|have|had|ai)nt
  nicht kein\\w* nie ohne pas jamais sans nunca nao niet geen inte ikke degil не нет لا ليس לא 不 没 沒 无 無 非 な 안 않\\S+`);
const decisiveWord =
  anyOf(`.*[\\p{N}\\p{Sm}^%].* [b-hj-z] zero one two three four five six seven eight nine ten eleven twelve \\w+teen
  (?:twen|thir|for|fif|six|seven|eigh|nine)ty hundred thousand [mb]illion half quarter twice first second third last [零一二两三四五六七八九十百千万]
  yes true false more less fewer most least before after above below higher lower faster slower minus negative positive`);

/** Needs no model. */
export function wordingOf(text: string): Wording {
  const words = wordsIn(text);
  const decisive = words.flatMap((word) => {
    if (negation.test(word)) return ["not"];
    return decisiveWord.test(word) ? [word] : [];
  });
  const line = ` ${words.join(" ")} `;
  const grams = new Set<string>();
  for (let at = 0; at + 4 <= line.length; at++) grams.add(line.slice(at, at + 4));
  return {
    terms: new Set([...searchTerms(text), ...decisive]),
    grams,
    decisive: decisive.join(" "),
  };
}

/** Each negation with the term that follows it, which tells "A, not B" from "not A, B". */
export function negatedIn(text: string): string {
  const words = wordsIn(text);
  return words
    .flatMap((word, at) =>
      negation.test(word) ? searchTerms(words.slice(at + 1, at + 5).join(" ")).slice(0, 1) : [],
    )
    .join(" ");
}

const hashedSize = 1_024;

/** A vector of fixed size, so that essays are compared as fast as short answers (Weinberger and others, 2009). */
export function hashedVector({ terms, grams }: Wording): Float32Array {
  const vector = new Float32Array(hashedSize);
  for (const [seed, features] of [terms, grams].entries())
    for (const feature of features) {
      const code = crc32(feature, seed);
      const at = code % hashedSize;
      vector[at] = (vector[at] ?? 0) + (code >>> 31 ? 1 : -1) / Math.sqrt(features.size);
    }
  return normalized(vector);
}

/** The mean of vectors of one size. */
export function meanVector(vectors: readonly Float32Array[]): Float32Array {
  return (vectors[0] ?? new Float32Array()).map(
    (_value, at) => vectors.reduce((sum, vector) => sum + (vector[at] ?? 0), 0) / vectors.length,
  );
}

/** Splits a text into parts that are short enough for the embedding model. */
const part = /[\s\S]{1,1000}(?:\s|$)|[\s\S]{1,1000}/g;
const partsMax = 6;
/** Caches recent embeddings, because proposals are made again after every few grades. */
const recent = new LRUCache<string, Float32Array>({
  maxSize: 8 * 1024 ** 2,
  sizeCalculation: (vector) => vector.byteLength,
});

/** The embedding of a text. For a long one, it's the mean of parts from all over it. Null if the model is off. */
export async function meaningOf(embedder: Embedder, text: string): Promise<Float32Array | null> {
  const model = await embedder.model();
  if (model === null) return null;
  const key = hash("sha256", `${model.id}\n${text}`);
  const known = recent.get(key);
  if (known !== undefined) return known;
  const parts = text.match(part) ?? ["-"];
  const every = Math.ceil(parts.length / partsMax);
  const vectors = await embedder.embed(
    parts.filter((_part, at) => at % every === 0),
    "index",
  );
  if (vectors === null) return null;
  const vector = normalized(meanVector(vectors));
  recent.set(key, vector);
  return vector;
}
