/**
 * Turns what people type into searches, and prepares texts for the index. Languages without spaces are split between
 * characters on both sides, so that any part of them can be found.
 */
import { compatibilityForm, withoutHidden, withPlainLetters } from "#base/folding.ts";
import { optionalMarks } from "#base/whole-words.ts";

/** Letters of scripts without spaces between words. */
export const unspaced =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}\p{Script=Myanmar}]/u;
const unspacedRun = new RegExp(`(?<=${unspaced.source})(?=${unspaced.source})`, "gu");
/** The zero-width space U+200B, which is invisible but ends a word. */
export const wordBreak = "\u200b";
/** Removed from texts, because the index uses them to mark hits. */
const controls = /(?![\t\n])\p{Cc}/gu;

/** Further words are ignored. */
const wordsMax = 24;
const wordLengthMax = 80;

/** A text as the index keeps it. */
export function prepared(text: string): string {
  return withoutHidden(compatibilityForm(text))
    .replace(optionalMarks, "")
    .replace(controls, " ")
    .replace(unspacedRun, wordBreak);
}

/** The same text as people read it. */
export function readable(text: string): string {
  return text.replaceAll(wordBreak, "");
}

export interface Term {
  /** Words that follow each other. Only one, unless it was quoted or is from a script without spaces. */
  readonly words: readonly string[];
  readonly isQuoted: boolean;
}

/** The terms of a question: single words, and quoted phrases. */
export function termsOf(question: string): readonly Term[] {
  const terms: Term[] = [];
  for (const [, quoted, plain] of compatibilityForm(question).matchAll(
    /["“„«]([^"“”„«»]*)["”“»]|([^\s"“„«]+)/gu,
  )) {
    const words = wordsIn(quoted ?? plain ?? "");
    if (words.length === 0) continue;
    const isOne = quoted !== undefined || words.every((word) => unspaced.test(word));
    if (isOne) terms.push({ words, isQuoted: quoted !== undefined });
    else for (const word of words) terms.push({ words: [word], isQuoted: false });
  }
  return terms.slice(0, wordsMax);
}

/** The words of a text, as the index's tokenizer sees them. */
function wordsIn(text: string): string[] {
  const words = prepared(text).match(/[\p{L}\p{N}\p{M}\p{Co}]+/gu) ?? [];
  return words.slice(0, wordsMax).map((word) => withPlainLetters(word.slice(0, wordLengthMax)));
}

const textColumns = "{title heading body}";

/** How strictly words must match: all of them, the last perhaps incomplete; all, in any form; or some. */
export type Strictness = "exact" | "stemmed" | "some";

/** The question in FTS5's query language, with every word quoted. Null if there is nothing to search for. */
export function matchOf(
  terms: readonly Term[],
  strictness: Strictness,
  {
    audiences,
    kinds,
  }: { readonly audiences: readonly string[] | null; readonly kinds: readonly string[] | null },
): string | null {
  if (terms.length === 0 || audiences?.length === 0 || kinds?.length === 0) return null;
  const parts = terms.map((term, index) => {
    // Stems do not keep the position of words, so the words of a phrase only have to occur together.
    if (strictness !== "exact") return `(${term.words.map(quote).join(" AND ")})`;
    const phrase = quote(term.words.join(" "));
    const mayGoOn = index === terms.length - 1 && !term.isQuoted && [...(term.words[0] ?? "")].length > 1;
    return mayGoOn && term.words.length === 1 ? `${phrase} *` : phrase;
  });
  const wanted = `${textColumns} : (${parts.join(strictness === "some" ? " OR " : " AND ")})`;
  const limits = [audiences, kinds?.map(kindWord) ?? null].flatMap((words) =>
    words === null ? [] : [`audience : (${words.map(quote).join(" OR ")})`],
  );
  return [`(${wanted})`, ...limits.map((limit) => `(${limit})`)].join(" AND ");
}

/** The audience that marks the kind of an entry. */
export function kindWord(kind: string): string {
  // An underscore would split it into a phrase, which the column can't match.
  return `kind${kind.replaceAll("_", "")}`;
}

/**
 * What to highlight in excerpts: the words, and everything that begins like them, because forms of a word differ at the
 * end.
 */
export function markOf(terms: readonly Term[]): string | null {
  if (terms.length === 0) return null;
  const parts = terms.flatMap(({ words, isQuoted }) => {
    if (words.length > 1 || isQuoted) return [quote(words.join(" "))];
    const characters = [...(words[0] ?? "")];
    const stem = characters.length > 5 ? characters.slice(0, Math.max(5, characters.length - 3)) : characters;
    return characters.length > 3 ? [`${quote(stem.join(""))} *`] : [quote(characters.join(""))];
  });
  return `{title heading body} : (${parts.join(" OR ")})`;
}

function quote(word: string): string {
  return `"${word.replaceAll('"', '""')}"`;
}
