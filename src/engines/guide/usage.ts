/** How often a course uses a phrase. It replaces a dictionary, which wouldn't know the terms of a subject. */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { wordsOf } from "../text-analysis/wording.ts";

/**
 * Only number and case are removed. A stemmer would also make "reinforcer" and "reinforcement" one word. A singular can
 * end like a plural, as "lichen" and "bias" do, so several endings in a row are removed.
 */
const ending = /^ال(?=...)|(?<=...)(?:ies|es|en|e|y|(?<![su])s){1,3}$/g;

/** The same for a term in the singular and the plural, with and without capitals. */
export function termKey(markdown: string): string {
  const text = plainInlineText(markdown);
  const words = wordsOf(text).map((word) => word.replace(ending, ""));
  return words.join(" ") || text;
}

/** Whether the words of one key follow each other in another. */
export const hasKey = (text: string, key: string): boolean => ` ${text} `.includes(` ${key} `);

/** The different sentences of a course, each with where it stands. Slides that build up repeat theirs. */
export class Usage<Where> {
  readonly #seen = new Set<string>();
  readonly #byWord = new Map<string, { readonly key: string; readonly where: Where }[]>();

  get size(): number {
    return this.#seen.size;
  }

  add(sentence: string, where: Where): void {
    const entry = { key: termKey(sentence), where };
    if (this.#seen.has(entry.key)) return;
    this.#seen.add(entry.key);
    for (const word of new Set(entry.key.split(" ")))
      if (this.#byWord.get(word)?.push(entry) === undefined) this.#byWord.set(word, [entry]);
  }

  /** One for each sentence that has the term with this key. */
  of(key: string): Where[] {
    const [rarest = []] = key
      .split(" ")
      .map((word) => this.#byWord.get(word) ?? [])
      .sort((one, other) => one.length - other.length);
    return rarest.filter((sentence) => hasKey(sentence.key, key)).map(({ where }) => where);
  }
}
