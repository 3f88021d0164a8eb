/** Finds the accepted answer that a student's text matches. */
import { distance } from "fastest-levenshtein";
import { cleanLine } from "#base/folding.ts";
import { latinSpelling, plainSpelling, straight, withoutDigitGroups } from "./look-alikes.ts";
import type { AcceptedText, ItemGap } from "./parts.ts";
import { compilePattern, fitsWildcard } from "./patterns.ts";

type TextKey = Pick<ItemGap, "answers" | "isCaseSensitive" | "typos">;

/** A pattern as it runs. Its dashes are hyphens, like those of the answer, and never mark a range. */
export const patternSource = (text: string) => straight(text).replaceAll(/(?!-)[\p{Pd}−]/gu, "\\-");

/**
 * The forms in which a text is compared. In Turkish, I is the capital of ı, and İ that of i. Where case matters, as in
 * code, so do the commas in a number.
 */
function formsOf(text: string, isCaseSensitive: boolean): [string, ...string[]] {
  const plain = plainSpelling(text);
  if (isCaseSensitive) return [plain, latinSpelling(text)];
  const lower = plain.replaceAll("İ", "i").toLowerCase().replaceAll("ς", "σ");
  return [lower, plain.toLocaleLowerCase("tr"), latinSpelling(text).toLowerCase(), withoutDigitGroups(lower)];
}

/** The first that matches as typed. Only then are typos forgiven, so a listed wrong answer stays wrong. */
export function matchText(
  { answers, isCaseSensitive, typos }: TextKey,
  typed: string,
): AcceptedText | undefined {
  const forms = formsOf(typed, isCaseSensitive);
  const [given] = forms;
  const fits = (key: string, compare: (key: string, form: string) => boolean) =>
    formsOf(key, isCaseSensitive).some((each, at) => compare(each, forms[at] ?? ""));
  const spellings = [...new Set([straight(typed), plainSpelling(typed)])];
  if (given === "") return undefined;
  // Tries them all, or the time that saving takes would tell a student that one has matched.
  const matches = answers.filter(({ text, match }) => {
    if (match === "wildcard") return fits(text.replaceAll("＊", "\\*"), fitsWildcard);
    // STRASSE is Straße in capitals, although Masse isn't Maße.
    if (match === "exact")
      return (
        fits(text, Object.is) || (!isCaseSensitive && spellings.includes(plainSpelling(text).toUpperCase()))
      );
    const pattern = compilePattern(patternSource(text), isCaseSensitive);
    return typeof pattern !== "string" && spellings.filter((each) => pattern.testExact(each)).length > 0;
  });
  const [first] = matches;
  // A question can be about the difference between two dashes. Then it lists both.
  const literal = matches.find(
    ({ text, match }) => match === "exact" && cleanLine(text) === cleanLine(typed),
  );
  const found = first?.match === "exact" ? (literal ?? first) : first;
  const isCatchAll = found?.match !== "exact" && /^(\*|\.[*+])$/.test(found?.text ?? "*");
  // People end an answer like a sentence. After a digit, a period can mean something: "3." is a float or "third".
  if (isCatchAll && /[^\d.\s]\.$/.test(given)) {
    const plain = answers.filter(({ match }) => match === "exact");
    const without = matchText({ answers: plain, isCaseSensitive, typos }, straight(typed).slice(0, -1));
    if (without !== undefined) return without;
  }
  if (typos === 0 || !isCatchAll) return found;
  const words = wordsOf(given);
  const [nearest] = answers
    .filter(({ match }) => match === "exact")
    .map((answer) => ({
      answer,
      count: typosBetween(wordsOf(formsOf(answer.text, isCaseSensitive)[0]), words),
    }))
    .filter(({ count }) => count <= typos)
    .sort((one, other) => one.count - other.count || one.answer.credit - other.answer.credit);
  return nearest?.answer ?? found;
}

const wordsOf = (text: string): string[] => text.match(/[\p{L}\p{M}\p{N}]+|\S/gu) ?? [];

function typosBetween(wanted: readonly string[], typed: readonly string[]): number {
  if (wanted.length !== typed.length) return Infinity;
  return wanted.reduce((sum, word, at) => sum + typosInWord(word, typed[at] ?? ""), 0);
}

const numberWord =
  /^(?:[ivxlcdm]+|(?:thir|four|for|fif|six|seven|eigh?t?|nine?)(?:teen|ty|tie)?(?:th)?|[a-z]{1,6}illion(?:th)?|(?:hundred|thousand|eleven)(?:th)?)$/i;

/** One letter changes the meaning of numbers, short words ("vitamin C"), beginnings ("atypical") and Chinese. */
function typosInWord(word: string, typed: string): number {
  if (word === typed) return 0;
  if (Math.abs(word.length - typed.length) > 2) return Infinity;
  if (word.length < 5 || word[0] !== typed[0] || /[\p{N}\p{sc=Han}]/u.test(word + typed)) return Infinity;
  if (numberWord.test(word) && numberWord.test(typed)) return Infinity;
  const edits = distance(word, typed);
  if (edits > distance(word.toLowerCase(), typed.toLowerCase())) return Infinity;
  const at = word.split("").findIndex((letter, place) => letter !== typed[place]);
  const isSwap = typed === word.slice(0, at) + word.charAt(at + 1) + word.charAt(at) + word.slice(at + 2);
  if (isSwap) return 1;
  return edits > 1 && word.length < 9 ? Infinity : edits;
}
