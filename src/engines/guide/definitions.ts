/** Words a definition so that it makes sense on the back of a card, without the text around it. */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { type DefinedTerm, isTerm } from "../text-analysis/defined-terms.ts";
import { inAnyLanguage } from "../text-analysis/languages.ts";
import { capitalized, needsContext, type Statement } from "../text-analysis/statements.ts";
import { termsOf } from "../text-analysis/wording.ts";

export interface Definition {
  /** Markdown: the author's sentences, or the part of one that explains the term. */
  readonly definition: string;
  /** The same as a phrase without the term, if the sentence has one. */
  readonly meaning: string | null;
  /** The words of the material, to highlight there. */
  readonly quote: string;
  /** Whether it's complete, and needs no example, figure or other sentence. */
  readonly isClear: boolean;
}

const charactersMax = 400;
/** A definition needs this many words besides the term. With fewer, it only repeats the term or is a cell of example data. */
const ownWordsMin = 2;
/**
 * Matches signs that a sentence needs its context: a lost formula, an arrow, an address, a label such as D₀, or the names of an
 * example.
 */
const needsMore = /\$\$|\\?=\\?>|→|https?:|\p{Lu}[₀-₉]|\\\$\d|\?|\{[.=]|\[[@^]|\$[^$]{60}|[,;(]\.?$/u;
const endsOpen = new RegExp(
  ` (?:${inAnyLanguage("definite", "indefinite", "joiners", "copulas")}|and|as|by)\\.?$`,
  "u",
);
const condition = new RegExp(`^(?:When|If) .*, .{1,30} (?:is|are) ${inAnyLanguage("names")} .*\\.$`, "u");
/** Matches a sentence that describes a thing and then names it, but not one like "Skinner used an approach called shaping". */
const namesWhatItDescribes = new RegExp(
  `^(?!.*(?<!,|\\bis|\\bare|times|often) (?:called|known as) ).*${inAnyLanguage("names")} `,
  "u",
);
/** "The last step, known as X, is hard" and "we get what is called X" name a thing without describing it. */
const namesInPassing = new RegExp(
  `(?:^(?:[^ ,]+ ){0,3}[^ ,]+,|\\bwhat (?:is|are)) ${inAnyLanguage("names")} `,
  "u",
);
/** A definition says what a thing is, not what it isn't, would be or means for the reader. */
const remark = /^\W?(?:not|(?:\w+ly )?that)\b|^(?:[^ ,]+ ){0,12}(?:would|thus|your) /;
const nextClause = /(?:; |, (?:and|while|whereas|but) (?=(?:\S+ ){1,4}(?:is|are|refers?|occurs?) )).*/;

/** Null if the sentence says too little about the term. */
export function definitionOf(
  defined: DefinedTerm,
  statement: Statement,
  previous: Statement | undefined,
): Definition | null {
  const { term, form, meaning: phrase } = defined;
  const meaning =
    phrase === null || needsContext(plainInlineText(phrase).replace(/,.*?(?= this| these|$)/, ""))
      ? null
      : phrase.replace(nextClause, "");
  const wording = wordingOf(form, meaning === null ? null : phrase, statement, previous);
  const text = plainInlineText(wording.definition);
  const prose = (meaning ?? wording.definition).replaceAll(/`[^`]*`|\$[^$]*\$|\d+/g, "");
  const ownWords = termsOf(prose).difference(termsOf(term)).size;
  if (ownWords < ownWordsMin || text.length > charactersMax) return null;
  const isClear =
    wording.isClear &&
    explains(defined, statement) &&
    (meaning === null ? ownWords > 3 : prose.split(" ").length > (form === "copula" ? 3 : 4)) &&
    !needsMore.test(wording.definition) &&
    !endsOpen.test(text) &&
    text.split("(").length === text.split(")").length;
  return { definition: wording.definition, meaning, quote: statement.quote, isClear };
}

/** Without a phrase for its meaning, only a few kinds of sentences say what a term is. */
function explains({ term, form, emphasis, meaning }: DefinedTerm, { markdown }: Statement): boolean {
  if ((emphasis !== "bold" || form === "entry") && remark.test(meaning ?? "")) return false;
  if (
    form === "subject" &&
    markdown.startsWith("**") &&
    !term.includes("`") &&
    !isTerm(plainInlineText(term))
  )
    return false;
  // After a colon, a capital starts a new thought, and a second colon another entry.
  if (meaning !== null)
    return form === "apposition"
      ? !/^\p{Lu}/u.test(meaning)
      : form !== "entry" || !/: |\$|^\w+ = /.test(meaning);
  if (form === "named" && condition.test(markdown)) return true;
  if (form === "named")
    return emphasis === "bold" && namesWhatItDescribes.test(markdown) && !namesInPassing.test(markdown);
  const isSentence = /[.。]$/.test(markdown) || markdown.split(" ").length > 9;
  return (
    (form === "criterion" || (form === "subject" && emphasis !== "light")) &&
    isSentence &&
    !markdown.includes("; ")
  );
}

function wordingOf(
  form: DefinedTerm["form"],
  meaning: string | null,
  statement: Statement,
  previous: Statement | undefined,
) {
  const { markdown, standsAlone, isAside, isIntact, isItem } = statement;
  if (meaning !== null && (form === "entry" || form === "apposition" || !standsAlone)) {
    // The rest of the sentence may lean on others, but it must not be cut off.
    const isWhole = standsAlone || (form === "entry" ? !isItem : /\.\S?$/.test(markdown));
    return {
      definition: `${capitalized(meaning)}.`,
      isClear: isIntact && !isAside && isWhole,
    };
  }
  if (form === "named" && condition.test(markdown)) return { definition: markdown, isClear: isIntact };
  // "This is called a census" names what the sentence before has described.
  if (form === "named" && !standsAlone && previous !== undefined)
    return { definition: `${previous.markdown} ${markdown}`, isClear: false };
  return { definition: markdown, isClear: standsAlone };
}
