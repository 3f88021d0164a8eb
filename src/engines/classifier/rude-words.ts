/**
 * Keeps English obscenities out of names and word clouds. The library also finds them inside other words, and short ones are inside
 * many real names, such as Anushka and Fukuda. Refusing someone's name is worse than missing a joke, which the host can
 * remove. So a short match only counts if it's the whole word, or if the rest of the word makes it an insult.
 */
import { englishDataset, englishRecommendedTransformers, RegExpMatcher } from "obscenity";
import { foldText } from "#base/folding.ts";

/** A match of this many characters is no accident. */
const longMatch = 6;
const neverInNames = /^(?:f[^aeio]ck|cunt|bitch|nigga|pussy|jizz)/;
/** The library takes these for misspelled obscenities. They are common Chinese and Vietnamese names. */
const realNames = new Set(["fu", "bich"]);
const insultStart = /^(?:x*|big|bull|dip|dog|dumb|horse|my)$/;
const insultEnd = /^(?:x*|y|e[ds]|ing|(?:er|bag|face|hat|head|hole|hub|ot|star|sucker|wipe)?s?)$/;

let matcher: RegExpMatcher | undefined;

/** Whether a text has an English obscenity, even one that is disguised. */
export function isRude(text: string): boolean {
  // The filter reads digits as letters, so it would take the number 455 for a word.
  const fold = (given: string) => foldText(given).replaceAll(/(?<![\p{L}\d])\d+(?![\p{L}\d])/gu, "");
  const folded = fold(text);
  // Joins characters that are spelled out, as in "r.u.d.e", and splits words that are joined, as in "VeryRude".
  const joined = folded.replaceAll(/(?<=(?<!\p{L})\p{L})[\s._-]+(?=\p{L}(?!\p{L}))/gu, "");
  const split = fold(text.replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, " "));
  return [...new Set([folded, joined, split])].some(hasRudeWord);
}

function hasRudeWord(text: string): boolean {
  matcher ??= new RegExpMatcher({ ...englishDataset.build(), ...englishRecommendedTransformers });
  return matcher.getAllMatches(text).some(({ startIndex, endIndex }) => {
    const match = text.slice(startIndex, endIndex + 1);
    if (realNames.has(match)) return false;
    if (match.length >= longMatch || neverInNames.test(match)) return true;
    const before = /(?<!\p{L})\p{L}*$/u.exec(text.slice(0, startIndex))?.[0] ?? "";
    // Skips repeats of the match's last letter, which English doubles before an ending.
    const after = /^(.)\1*(\p{L}*)/u.exec(text.slice(endIndex))?.[2] ?? "";
    return insultStart.test(before) && insultEnd.test(after);
  });
}
