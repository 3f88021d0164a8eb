/** Finds the terms that a sentence introduces, by emphasis and by the patterns that authors use (Hearst, COLING 1992). */
import { plainInlineText } from "#shared/text/plain-text.ts";
import { stopWords } from "../text-index/ranking/terms.ts";
import { inAnyLanguage, wholly } from "./languages.ts";
import { sentenceGap } from "./sentence-ends.ts";
import { anyOf } from "./statements.ts";

/**
 * - `stated`: "X refers to …"
 * - `copula`: "X is a …"
 * - `entry`: "X: …"
 * - `named`: "… is called X"
 * - `criterion`: "A number is **X** if …", or "The **X** of a set is the …"
 * - `apposition`: "… **X**, which is …"
 * - `subject`: "**X** moves …" or "In **X**, …"
 * - `mention`: it's only emphasized.
 */
export type Form =
  "stated" | "copula" | "entry" | "named" | "criterion" | "apposition" | "subject" | "mention";

export interface DefinedTerm {
  /** Markdown, without emphasis. */
  readonly term: string;
  /** Whether the author marked or named it. Otherwise it's only the subject of a sentence with "is a". */
  readonly isMarked: boolean;
  /** What it means, if the sentence says so in a phrase that can stand alone. */
  readonly meaning: string | null;
  readonly form: Form;
  /** `light` is italics or quotation marks. */
  readonly emphasis: "bold" | "light" | "none";
  /** Its abbreviation or other name. */
  readonly alias: string | null;
}

const pattern = (source: string, flags = "") => new RegExp(source, `iu${flags}`);
const wordsMax = { plain: 4, emphasized: 5 };
const anArticle = `(?:${inAnyLanguage("definite", "indefinite")} |l['’])`;
const copula = inAnyLanguage("copulas");
const defines = inAnyLanguage("defines");
const lead = `^(?:(?:In|For|By) [^,]{1,30}, |Unter )?${anArticle}?(?:(?:term|word) )?`;
const aside = `(?: \\(([^()]{1,50})\\)|,? ${inAnyLanguage("alias")} ${anArticle}?([^,.]{1,40})(?:,|(?=\\.$)))`;
const adverb = "(?:(?:rough|simp|essential|basical)ly )?";
/** "a fan of …", or without an article: "groups of …". */
const nounPhrase = `(?:${anArticle}|(?:\\S+(?<!ed|ly) ){0,3}\\p{L}+(?<!ed|ly) (?:that|which|who|que|qui)(?! it | the ) |(?:\\S+(?<!ed) ){0,2}\\w+[^su]s (?:where|in|of|with) )`;
const glossary = /^([^:：,.]{2,50}|`[^`]{1,50}`)(?:: |：| [–—] )(.{12,})$/;

/** Where a term can be without emphasis. */
const plainTerms = [
  pattern(`${lead}([^,;:()]{2,50}?)${aside}? (?:${defines} |${copula} ${adverb}${nounPhrase})`, "dg"),
  /^([^:：,.()]{2,50}?)(?: \([^()]{1,30}\))?(?:: |：| [–—] )/dg,
  pattern(
    `(?<!also |so-|\\p{L})${inAnyLanguage("names")} ${anArticle}?([^,.;:()—،]{3,50}?)(?=[,.;:—،]| \\(| (?:that|which|because|is|are|when|if|to|in|can|or|and|bezeichnet) )`,
    "dg",
  ),
];
const codeSubject = pattern(
  `${lead}(?:built-in )?(\`[^\`]{1,40}\` (?:statement|clause|loop)|\`[^\`]{1,40}\`(?= (?:function|method|operator|operation|keyword|module|command))) (?:[a-z]+ )?(?:called on|[a-z]{2,}s|(?:is|can be) used) |^(\`[^\`]{1,50}\`): `,
  "d",
);
const emphasized =
  /`[^`]*`|\$[^$]*\$|\*\*([^*]{1,60})\*\*|(?<![\p{L}\p{N}\\*])(?:[*_](\p{L}[^*_]{1,50})[*_]|["“„«](\p{L}[^"“”»]{1,50})["”“»])(?![\p{L}\p{N}])/gu;

/** What comes before and after a term. */
const around = {
  start: pattern(`${lead}$`),
  clause: pattern(`(?:^|[,:;] (?:and |while |whereas |but )?)${anArticle}?(?:(?:term|word) )?$`),
  within: pattern(`(?:^|, )${inAnyLanguage("within")} ${anArticle}?$`),
  naming: pattern(`(?<!\\p{L})${inAnyLanguage("names")} ${anArticle}?$`),
  namedPhrase: pattern(
    `^([^,;:]{15,}?)(?: ${copula}(?: \\S+)?|(?= se )) ${inAnyLanguage("names")} ${anArticle}?$`,
  ),
  predicate: pattern(` (?:${copula}|${inAnyLanguage("names")}|define) ${anArticle}?$`),
  condition: pattern(`^(?: \\$[^$]{1,20}\\$)? ?${inAnyLanguage("conditions")} .{15}`),
  property: pattern(
    `^(?: ${inAnyLanguage("joiners")} [^,]{1,50}?|,? \\$[^$]{1,20}\\$,?) (?:${defines} |${copula} ${anArticle})`,
  ),
  aside: pattern(`^${aside}`),
  stated: pattern(`^ ${defines} (.{15,})$`),
  copula: pattern(
    `^ (?:${copula}|was) ${adverb}(?=${nounPhrase}|(?:\\S+ )?\\S+(?<!ed) (?:of|about) )(.{15,})$`,
  ),
  entry: /^(?:: |：| [–—] )(.{12,})$/,
  apposition: pattern(
    `^(?:: | ?— ?|, (?:which|that) (?:${copula},?(?= ${anArticle})|${defines}|means that) |,(?: or)? (?=${anArticle}(?:[^\\s,]+ ){3}))([^—]{15,})`,
  ),
};
const joiner = pattern(` ${inAnyLanguage("joiners")} `, "g");
const functionWord = wholly("definite", "indefinite", "functionWords", "pronouns");
const label = wholly("framing", "asides", "summaries", "examples", "exercises", "objectives", "units");
/** Words that describe or point instead of naming. */
const vague = new RegExp(
  `^${anyOf(`one two three four five six seven eight nine ten nobody everyone nothing everything task all each every many most more much few several other another same first second third last next
    final main only important common good best better key major simple easiest typical possible different similar certain
    example result reason way problem answer question goal purpose idea point thing fact difference advantage benefit
    note tip hint warning ex step figure table source today often usually now still never always however upon out up over under among
    through without within after before during once until since although like directly exactly entirely following above below`)}s?$`,
  "i",
);

interface Span extends Pick<DefinedTerm, "term" | "emphasis"> {
  /** Where the term starts, in the sentence with its emphasis removed. */
  readonly start: number;
}

/** The terms that a sentence in Markdown defines or names. Those with a meaning come first. */
export function definedTermsIn(markdown: string): DefinedTerm[] {
  const { sentence, spans } = emphasisIn(markdown);
  if (isLabeledSample(sentence)) return [];
  const found = spans.map((span) => definitionAt(span, sentence));
  if (!found.some(({ emphasis }) => emphasis === "bold"))
    for (const span of plainSpansIn(sentence))
      if (found.every(({ term }) => term !== span.term)) found.push(definitionAt(span, sentence));
  return found
    .filter(
      ({ isMarked, form, emphasis, meaning }) =>
        isMarked || meaning !== null || (emphasis === "light" && form !== "mention"),
    )
    .sort((one, other) => Number(one.meaning === null) - Number(other.meaning === null));
}

/** The terms that a sentence emphasizes, and the sentence without that emphasis. */
export function emphasisIn(markdown: string): { readonly sentence: string; readonly spans: readonly Span[] } {
  const spans: Span[] = [];
  let removed = 0;
  const sentence = markdown.replace(
    emphasized,
    (
      all: string,
      bold: string | undefined,
      italic: string | undefined,
      quoted: string | undefined,
      at: number,
    ) => {
      const inner = bold ?? italic ?? quoted;
      if (inner === undefined) return all;
      const rest = markdown.slice(at + all.length);
      const sort = /^ (?:statement|clause|loop|operator)\b/.exec(rest)?.[0] ?? "";
      const term = inner.replace(/(?: \([^()]*\))?[:：.,]?$/, "") + sort;
      const isOne = bold === undefined ? isTerm(term) : canBeBoldTerm(term) && !/^[a-z-]/.test(rest);
      if (quoted !== undefined && !isOne) return all;
      if (isOne) spans.push({ term, start: at - removed, emphasis: bold === undefined ? "light" : "bold" });
      removed += all.length - inner.length;
      return inner;
    },
  );
  return { sentence, spans };
}

function plainSpansIn(sentence: string): Span[] {
  const code = codeSubject.exec(sentence);
  const matches = plainTerms
    .flatMap((each) => [...sentence.matchAll(each)])
    .filter(([, term = ""]) => isTerm(term));
  return [...(code === null ? [] : [code]), ...matches].map((match) => ({
    term: match[1] ?? match[2] ?? "",
    start: match.indices?.[1]?.[0] ?? 0,
    emphasis: "none",
  }));
}

function definitionAt({ term, start, emphasis }: Span, sentence: string): DefinedTerm {
  const rest = sentence.slice(start + term.length);
  const [skipped = "", abbreviation, otherName] = around.aside.exec(rest) ?? [];
  const alias = [abbreviation, otherName].find((each) => each !== undefined && isTerm(each)) ?? null;
  const before = sentence.slice(0, start);
  const [form, meaning] = formOf(
    before,
    otherName !== undefined && alias === null ? rest : rest.slice(skipped.length),
  );
  const isMarked = emphasis === "bold" || around.naming.test(before) || term.startsWith("`");
  return {
    term,
    isMarked,
    form,
    emphasis,
    alias,
    meaning: meaning?.replace(/[.:!]$|(?<=\p{L}{2})\.\p{L}$/u, "") ?? null,
  };
}

function formOf(before: string, after: string): [Form, string | undefined] {
  const isSubject = around.start.test(before) || around.clause.test(before);
  const forms = before === "" ? (["entry", "stated", "copula"] as const) : (["stated", "copula"] as const);
  for (const form of isSubject ? forms : []) {
    const meaning = around[form].exec(after)?.[1];
    if (meaning !== undefined) return [form, meaning];
  }
  if (around.predicate.test(before) ? around.condition.test(after) : isSubject && around.property.test(after))
    return ["criterion", undefined];
  if (around.within.test(before)) return ["subject", undefined];
  const added = around.apposition.exec(after)?.[1];
  const isNamed = around.naming.test(before);
  // If a long description comes before "is called X", that is the meaning, and what follows the name is only a remark.
  if (added !== undefined && !(isNamed && before.length > 3 * added.length)) return ["apposition", added];
  if (isNamed || (after === "" && before.endsWith(": ")))
    return ["named", around.namedPhrase.exec(before)?.[1]];
  return [around.start.test(before) && after.length > 8 ? "subject" : "mention", undefined];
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

const isEmptyWord = (word: string) =>
  stopWords.has(word.toLowerCase()) || functionWord.test(word) || vague.test(word);

function canBeBoldTerm(term: string): boolean {
  return (
    term !== "" && term.split(" ").length <= wordsMax.emphasized && !isEmptyWord(term) && !label.test(term)
  );
}

/** Whether some words could be the name of a concept. */
export function isTerm(phrase: string): boolean {
  const words = phrase.replace(joiner, " ").split(" ");
  const isPart = (word: string) => /^\p{L}[\p{L}\p{M}\p{N}'’-]*$/u.test(word) && !isEmptyWord(word);
  return words.length <= wordsMax.plain && words.every(isPart) && !label.test(phrase);
}

/** Markdown without bold marks. Code keeps its stars. */
export function withoutBold(markdown: string): string {
  return markdown.replaceAll(/(`[^`]*`)|\*\*/g, "$1");
}
