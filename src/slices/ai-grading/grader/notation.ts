/** What search drops from a text, although it can decide a grade: capitals, accents, and the places of signs. */
import { stopWords } from "#engines/text-index/ranking/terms.ts";
import { tokensIn } from "./quotes.ts";

/** Whether two short texts have different formulas, or spell a word that both have in different ways. */
export function differsInNotation(one: string, other: string): boolean {
  if (formulasIn(one) !== formulasIn(other)) return true;
  const others = spellingsIn(other);
  return [...spellingsIn(one)].some(([word, spelling]) => (others.get(word) ?? spelling) !== spelling);
}

/** Operators, without the hyphens and exclamation marks of prose. */
const operator = /[\p{Sm}*/&^%]|!(?=[\w(])|(?<=\b[a-z]|\d)!|-(?![a-z]{2})|(?<=-)-|\bor\b/u;
/** These are also punctuation, so they only count in a text with an operator, a call or an index. */
const bracket = /[()[\]{}]|['’′](?=\()/;
const sign = new RegExp(`(${operator.source}|${bracket.source})`, "u");

/** Each sign between its operands, which tells "i++" from "++i". */
function formulasIn(given: string): string {
  const text = given.toLowerCase();
  if (!operator.test(text) && !/\w['’′]*[([]/.test(text)) return "";
  const parts = text.split(sign).map((part) => part.trim());
  return parts
    .flatMap((part, at) =>
      at % 2 === 1 ? [parts[at - 1]?.match(/\b\w+$/), part, parts[at + 1]?.match(/^\w+/)] : [],
    )
    .join(" ");
}

/** How each word is written. Capitals are kept in symbols, such as mW, Co and AaBb, but not in ordinary words. */
function spellingsIn(text: string): Map<string, string> {
  const tokens = tokensIn(text);
  const isShouted = tokens.length > 3 && !/\p{Ll}/u.test(text);
  const spelled = tokens.map(({ word, start, end }, at) => {
    const typed = text.slice(start, end).normalize().replaceAll(/['’]/g, "");
    const startsSentence = at === 0 || /[.!?:\n]/.test(text.slice(tokens[at - 1]?.end, start));
    const isUnit = typed.length <= 3 && /\d$/.test(tokens[at - 1]?.word ?? "") && !startsSentence;
    const isShort = typed.length <= 2 || isUnit;
    const isSymbol = stopWords.has(word) ? isShort && !isShouted && !startsSentence && word !== "i" : isShort;
    const hasInnerCapital = !isShouted && /.\p{Lu}/u.test(typed);
    return { word, spelling: isSymbol || hasInnerCapital ? typed : typed.toLowerCase() };
  });
  return new Map(
    [...Map.groupBy(spelled, ({ word }) => word)].map(([word, uses]) => [
      word,
      [...new Set(uses.map(({ spelling }) => spelling))].join(" "),
    ]),
  );
}
