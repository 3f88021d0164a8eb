/**
 * Whether a card is good enough to reach students unreviewed. A reliable sign says that a sentence defines a term. These
 * checks ask whether it still does so on a card, without the text around it. A good card that fails one only waits.
 */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { definedTermsIn, isTerm } from "../text-analysis/defined-terms.ts";
import { wholly } from "../text-analysis/languages.ts";
import { partsOf } from "../text-analysis/parts.ts";
import { isHedged, needsContext } from "../text-analysis/statements.ts";
import { shareIn, termsOf, wordsOf } from "../text-analysis/wording.ts";
import { stopWords } from "../text-index/ranking/terms.ts";
import type { KeyTerm } from "./key-terms.ts";
import { hasKey, termKey } from "./usage.ts";

type Card = Pick<KeyTerm, "term" | "alias" | "definition" | "meaning">;

/** A definition needs this many meaningful words. With fewer, it fits other terms too: "A survey is a set of questions". */
const ownWordsMin = 5;
/** The first words of a meaning say what kind of thing the term is. */
const openingWords = 6;
const article = wholly("definite", "indefinite");
/** A second clause, a link, a closing parenthesis such as "(see b)", or a colon whose list is missing. */
const looseEnd = /;|—| [-–] |\]\(|\)\.?$|[:,]$/;

/** Whether the back of a card explains its term, and nothing else. */
export const isGoodCard = (card: Card): boolean =>
  isOneThought(card) && isAboutTerm(card) && isSpecific(card);

function isOneThought({ term, alias, definition }: Card): boolean {
  const namesAnother = definedTermsIn(definition).some(
    (other) => other.form === "named" && other.term !== term && other.term !== alias,
  );
  return (
    partsOf(definition).length === 1 &&
    !looseEnd.test(definition.replaceAll(/`[^`]*`|\$[^$]*\$/g, "x")) &&
    !needsContext(plainInlineText(definition)) &&
    !namesAnother
  );
}

/**
 * A sentence that has the term must start with a word of it. "Unlike a bay, a **fjord** …" continues the text, and "The
 * estimate is **unique** if …" is about the estimate.
 */
function isAboutTerm({ term, definition }: Card): boolean {
  const [key, text] = [termKey(term), termKey(definition)];
  return !hasKey(text, key) || text.split(" ", 2).some((word) => !article.test(word) && hasKey(key, word));
}

/** Whether the definition is specific, unlike "one of the main kinds of …", "the last step", or a meaning that uses the term itself. */
function isSpecific({ term, definition, meaning }: Card): boolean {
  const [name, words] = [termsOf(plainInlineText(term)), termsOf(plainInlineText(meaning ?? definition))];
  if (words.difference(name).size < ownWordsMin) return false;
  if (meaning === null) return true;
  const opening = wordsOf(plainInlineText(meaning)).slice(0, openingWords);
  const kind = opening.find((word) => !stopWords.has(word) && !article.test(word)) ?? "";
  return isTerm(kind) && !isHedged(opening.join(" ")) && shareIn(name, words) < 1;
}
