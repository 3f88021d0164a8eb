/** What the words of a question count for in a course that isn't in English: its stop words and its compounds. */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { foldText } from "#base/folding.ts";
import { type Language, languages } from "#shared/languages.ts";
import type { Segment } from "./segments.ts";
import { stemsOf } from "./stems.ts";
import { termCodesFor } from "./term-codes.ts";
import { searchTerms, tokensOf } from "./terms.ts";

const compound = { lengthMin: 9, lengthMax: 40, partMin: 4, wordsMax: 4 };

/** The lists are only loaded if a course needs them. */
const require = createRequire(import.meta.url);
const stopWordsByLanguage = new Map<Language, ReadonlySet<string>>();

/** The stop words of a language, folded like the tokenizer's words. Empty for English, whose stop words never become terms. */
function stopWordsOf(language: Language): ReadonlySet<string> {
  const known = stopWordsByLanguage.get(language);
  if (known !== undefined || language === "en") return known ?? new Set();
  const lists: Readonly<Record<Language, string[]>> = require("stopwords-iso");
  const forms = readFileSync(new URL("./question-forms.txt", import.meta.url), "utf8")
    .split("\n")
    .flatMap((line) => (line.startsWith(`${language}:`) ? tokensOf(line.slice(language.length)) : []));
  const words = new Set([...lists[language], ...forms].map(foldText));
  stopWordsByLanguage.set(language, words);
  return words;
}

/**
 * The terms of the question's stop words. The lists also have words such as "Recht" and "valor", so these must still
 * count a little. If the course has no language of its own, we don't know which list applies, and use all.
 */
export function stopTermsIn(question: string, language: Language): Set<string> {
  const lists = (language === "en" ? languages : [language]).map(stopWordsOf);
  const stopWords = tokensOf(question).filter((word) => lists.some((list) => list.has(foldText(word))));
  return new Set(stopWords.flatMap(searchTerms));
}

/** The different words of a text that are a form of one in the question, other than its stop words. */
export function matchingWords(text: string, question: string, language: Language): string[] {
  const formsOf = (word: string) => [...searchTerms(word), ...stemsOf(word, language)];
  const topics = tokensOf(question).filter((word) => !stopWordsOf(language).has(foldText(word)));
  const wanted = new Set(topics.flatMap(formsOf));
  return [...new Set(tokensOf(text))].filter((word) => formsOf(word).some((form) => wanted.has(form)));
}

/**
 * Splits a long word that the course doesn't have into two that it has: "Gittermethode" into "Gitter Methode". The
 * course is the dictionary, so its own terms are known too (Koehn and Knight, EACL 2003). We found no maintained library:
 * nnsplit's last release was in 2021 and hunspell-asm's in 2020, and the German dictionaries are under the GPL or LGPL.
 */
export function withCompoundsSplit(question: string, segments: readonly Segment[]): string {
  const entriesWith = (word: string) => termCodesFor(word, segments)(searchTerms(word)[0] ?? "").entries;
  let tried = 0;
  return question.replaceAll(/\p{L}+/gu, (word) => {
    const isLong = word.length >= compound.lengthMin && word.length <= compound.lengthMax;
    if (!isLong || entriesWith(word) > 0 || ++tried > compound.wordsMax) return word;
    const splits = Array.from({ length: word.length - 2 * compound.partMin + 1 }, (_, at) => {
      const parts = [word.slice(0, compound.partMin + at), word.slice(compound.partMin + at)];
      return { parts, uses: parts.reduce((product, part) => product * entriesWith(part), 1) };
    });
    const [best] = splits.filter(({ uses }) => uses > 0).sort((a, b) => b.uses - a.uses);
    return best?.parts.join(" ") ?? word;
  });
}
