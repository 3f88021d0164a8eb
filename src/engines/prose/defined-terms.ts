/**
 * Finds the terms that a sentence introduces, by the patterns that authors use for it (Hearst, COLING 1992). Bold type
 * and glossaries work in any language, the rest in English.
 */
import { plainInlineText } from "#base/plain-text.ts";
import { stopWords } from "../text-index/ranking/terms.ts";
import { anyOf } from "./statements.ts";
import { sentenceGap } from "./wording.ts";

export interface DefinedTerm {
  /** Markdown, without bold marks. */
  readonly term: string;
  /** Whether the author marked or named it. Otherwise it's only the subject of a sentence with "is a". */
  readonly isMarked: boolean;
  /** What it means, if the sentence says so in a phrase that can stand alone. */
  readonly meaning: string | null;
}

const wordsMax = 4;
const article = "(?:(?:[Tt]he|[Aa]n?) )?";
const lead = `^(?:In [^,]{1,30}, )?${article}(?:(?:term|word) )?`;
const aside = "(?: \\([^()]{1,50}\\)|, (?:or|also called|also known as) [^,]{1,40},)?";
const copula = new RegExp(
  `${lead}([^,;:]{2,50}?)${aside} (?:(?:is|are|can be) defined as|refers? to|means(?! that)|(?:is|was)(?= (?:an?|the|any) )|(?:are|were)(?= the | (?:\\S+(?<!ed|ly) ){0,3}\\w+s (?:that|which|where|in|of|with|who) )) (.{15,})$`,
);
const glossary = /^([^:：,.]{2,50}|`[^`]{1,50}`)(?:: |：| [–—] )(.{12,})$/;
const naming = new RegExp(
  `(?<!also |so-|sometimes )\\b(?:called|known as|termed|referred to as) ${article}“?([^,.;:()—”]{3,50}?)(?=[,.;:—”]| \\(| (?:that|which|because|is|are|when|if|to|in|can) )`,
  "g",
);
const codeSubject = new RegExp(
  `${lead}(?:built-in )?(\`[^\`]{1,40}\` (?:statement|clause|loop)|\`[^\`]{1,40}\`(?= (?:function|method|operator|operation|keyword|module|command))) (?:[a-z]+ )?(?:called on|[a-z]{2,}s|(?:is|can be) used) `,
);
/** Words that describe or point instead of naming. */
const vague = new RegExp(
  `^${anyOf(`one two three four five six seven eight nine ten nobody everyone nothing everything task all each every many most more much few several other another same first second third last next
    final main only important common good best better key major simple easiest typical possible different similar certain
    example result reason way problem answer question goal purpose idea point thing fact difference advantage benefit exception
    note tip hint warning ex step figure table source today often usually now still never always however upon out up over under among
    through without within after before during once until since although like directly exactly entirely following above below`)}s?$`,
  "i",
);

/** The terms that a sentence in Markdown defines or names. */
export function definedTermsIn(markdown: string): DefinedTerm[] {
  const bold = [...markdown.matchAll(/`[^`]*`|\*\*([^*]{1,50})\*\*( (?:statement|clause|loop|operator)\b)?/g)]
    .map(([, term = "", sort = ""]) => term.replace(/[:：.,]$/, "") + sort)
    .filter(
      (term) =>
        term !== "" && term.split(" ").length <= wordsMax && !vague.test(term) && !stopWords.has(term),
    );
  const sentence = withoutBold(markdown);
  if (isLabeledSample(sentence)) return [];
  const named = [...sentence.matchAll(naming)].map(([, term = ""]) => term).filter(isTerm);
  const code = codeSubject.exec(sentence)?.slice(1) ?? [];
  const marked = new Set(bold.length > 0 ? bold : [...named, ...code]);
  const found = [...marked].map((term) => ({ term, isMarked: true, meaning: null }));
  for (const pattern of [glossary, copula]) {
    const [, term = "", meaning = ""] = pattern.exec(sentence) ?? [];
    const isMarked = marked.has(term) || (pattern === glossary && /^`[^`]+`$/.test(term));
    if (
      !isMarked &&
      (marked.size > 0 || !isTerm(term) || /^(?:the one|the \w+est,|an example) /.test(meaning))
    )
      continue;
    return [
      { term, isMarked, meaning: meaning.replace(/\.$/, "") },
      ...found.filter((each) => each.term !== term),
    ];
  }
  return found;
}

/** The terms that the author of a text has marked or named, as plain text. */
export function markedTermsIn(markdown: string): string[] {
  return markdown
    .split(sentenceGap)
    .flatMap((sentence) => definedTermsIn(sentence.trim()))
    .flatMap(({ term, isMarked }) => (isMarked && /\p{L}{2}/u.test(term) ? [plainInlineText(term)] : []));
}

/** "Avoid: `x= 1` Better: `x = 1`". A label is followed by a sample or another label, a term by an explanation. */
function isLabeledSample(sentence: string): boolean {
  const [, , rest] = glossary.exec(sentence) ?? [];
  if (rest === undefined || !/^[^`]*?[:：]/.test(sentence.split(rest)[0] ?? "")) return false;
  const words = rest.replaceAll(/`[^`]*`|"[^"]*"|“[^“”]*”/g, "");
  return 3 * words.length < rest.length || / \p{Lu}\p{Ll}+: /u.test(words.replace(/ Ex: .*/, ""));
}

/** Whether some words could be the name of a concept. */
export function isTerm(phrase: string): boolean {
  const words = phrase.replace(" of ", " ").split(" ");
  const isPart = (word: string) =>
    /^\p{L}[\p{L}\p{N}'’-]*$/u.test(word) && !stopWords.has(word.toLowerCase()) && !vague.test(word);
  return words.length < wordsMax && words.every(isPart);
}

/** Markdown without bold marks. Code keeps its stars. */
export function withoutBold(markdown: string): string {
  return markdown.replaceAll(/(`[^`]*`)|\*\*/g, "$1");
}
