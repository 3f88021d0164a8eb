/** The terms by which passages are ranked: stems of words, parts of identifiers, keywords and operators. */
import { stem } from "porter2";
import { compatibilityForm, foldText } from "#base/folding.ts";
import { unspaced } from "../words.ts";

/** English words that say nothing about a topic. Those of other languages are in `question-terms.ts`. */
export const stopWords: ReadonlySet<string> = new Set(
  `a about also am an and any anyone are as at be because been being between both but by can cannot could did didn do
  does doesn doing don for from had has have having he her here him his how i if in into is isn it its just ll may me
  might must my no not of on or our please re s shall she should so some something such t than that the their them then
  there these they this those to too us ve versus very vs was we were what whats when where whether which who whom whose
  why will with would you your`.split(/\s+/),
);

/** A stop word before one of these is the topic: "for loop", "the in operator", "WHERE clause". */
const afterKeyword = /^(?:loop|statement|operator|keyword|clause|block|expression|gate|else|vs|versus)s?$/;
const keywords = new Set("and as do for from having if in is not or then this when where with".split(" "));

const token = /[cf]#|c\+\+|[\p{L}\p{N}\p{M}_]+|[=!]==?|[-+*/<>:]=|[-=]>|\/\/|\*\*|\+\+|&&|\|\||<<|>>|::|%/giu;
const identifierGap = /_+|(?<=\p{Ll})(?=\p{Lu})|(?<=\p{Lu})(?=\p{Lu}\p{Ll}{2})/u;
/**
 * Matches text that is split into pairs of characters: scripts without spaces, and Korean, which has spaces but attaches
 * particles to its words.
 */
const pairedRun = new RegExp(`((?:${unspaced.source}|\\p{Script=Hangul})+)`, "u");
const quoted = /[`"'“‘]([a-z]{2,6})(?: ([a-z]{2,6}))?[`"'”’]/gi;
const ascii = /^[!-~]*$/;
const wordLengthMax = 80;

/** The terms of a text, as often as they occur. */
export function searchTerms(text: string): string[] {
  return termsBy(text, stemOf);
}

/** The same with another way to stem words. */
export function termsBy(text: string, stemmer: (word: string) => string): string[] {
  const words = tokensOf(text);
  const terms = words.flatMap((word, at) => {
    const lower = word.toLowerCase();
    if (!stopWords.has(lower)) return termsOfWord(word.slice(0, wordLengthMax), stemmer);
    return keywords.has(lower) && afterKeyword.test(words[at + 1]?.toLowerCase() ?? "") ? [lower] : [];
  });
  return [...terms, ...quotedKeywords(text)];
}

/** The different terms of a question. One that has only stop words may be about a keyword: "for", "what is not?" */
export function questionTerms(question: string): string[] {
  const terms = searchTerms(question);
  if (terms.length > 0) return [...new Set(terms)];
  const topic = question.toLowerCase().replace(/^what (?:is|does) | do\??$/g, "");
  return [...new Set(tokensOf(topic).filter((word) => keywords.has(word)))];
}

/** Stop words in quotation marks or marked as code. */
export function quotedKeywords(text: string): string[] {
  const words = [...text.matchAll(quoted)].flatMap(([, first = "", second = ""]) => [first, second]);
  return words.map((word) => word.toLowerCase()).filter((word) => keywords.has(word));
}

/** The words and operators of a text, as they are written. */
export function tokensOf(text: string): string[] {
  return compatibilityForm(text).match(token) ?? [];
}

function termsOfWord(word: string, stemmer: (word: string) => string): string[] {
  if (!ascii.test(word) && pairedRun.test(word))
    return word.split(pairedRun).flatMap((run, at) => (at % 2 === 1 ? pairsOf(run) : termsBy(run, stemmer)));
  const parts = word.split(identifierGap);
  if (parts.length === 1) return [stemmer(word)];
  return [word, ...parts.filter((part) => part !== "" && !stopWords.has(part.toLowerCase()))].map((part) =>
    stemmer(part),
  );
}

/** Without spaces, pairs of characters count as words. A single Chinese character is often a word too. */
function pairsOf(run: string): string[] {
  const characters = [...run];
  const single = characters.filter(
    (character) => characters.length === 1 || /\p{Script=Han}/u.test(character),
  );
  return [...single, ...characters.slice(1).map((character, at) => `${characters[at]}${character}`)];
}

/** In other alphabets, the first five characters are nearly as good as a stem (McNamee and others, SIGIR 2009). */
function stemOf(word: string): string {
  const folded = ascii.test(word) ? word.toLowerCase() : foldText(word);
  return ascii.test(folded) ? stem(folded) : [...folded].slice(0, 5).join("");
}
