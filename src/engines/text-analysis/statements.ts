/** The sentences of a passage that teach something, and whether each makes sense without the others. */
import { cellsOf } from "#shared/text/markdown-blocks.ts";
import { plainInlineText } from "#shared/text/plain-text.ts";
import { withoutInjections } from "../language-models/untrusted.ts";
import { fillerIn } from "./filler.ts";
import { inAnyLanguage } from "./languages.ts";
import { type Part, partsOf } from "./parts.ts";

export interface Prose {
  /** The headings above it, joined by " › ". */
  readonly heading: string;
  readonly markdown: string;
}

export interface Statement {
  /** Without links, references to figures, and openers such as "However". */
  readonly markdown: string;
  readonly text: string;
  /** The words of the material, unchanged. */
  readonly quote: string;
  readonly isItem: boolean;
  readonly isRow: boolean;
  readonly opensParagraph: boolean;
  /** Whether it belongs to an example, or tells the reader to do something. */
  readonly isAside: boolean;
  /** Whether its first words announce an example. */
  readonly opensExample: boolean;
  /** False if it's struck out, or has lost a formula. */
  readonly isIntact: boolean;
  readonly standsAlone: boolean;
}

/** Any of these words, which are separated by spaces. For use in a pattern. */
export const anyOf = (words: string) => `(?:${words.trim().split(/\s+/).join("|").replaceAll("_", " ")})`;

const opener = new RegExp(
  `^(?:${anyOf(`however thus therefore also finally moreover furthermore additionally similarly likewise conversely indeed
    hence consequently meanwhile nonetheless nevertheless first second third lastly alternatively technically remember in_addition in_contrast by_contrast in_fact
    in_short in_other_words as_a_result of_course on_the_other_hand`)}, |as (?:we|you) (?:saw|have seen|learned)[^,]{0,100}, |note: |(?:note|recall|remember) that )`,
  "i",
);
const reference =
  / ?\((?:see )?(?:fig(?:ure|\.)|table|chapter|section|page) ?\d[^()]{0,20}\)| \((?:see )?the (?:figure|table)\)| \([^()]{0,160}(?:, (?:19|20)\d\d[a-z]?|\[@[^()]{1,60})\)|(?<=[.,])\[\d{1,3}\]|, (?:such )?as in the (?:example|case) of the [^,.]{1,40}(?:,(?= and )|(?=\.$))/gi;
const definitionLabel =
  /^\**D[eé]fini(?:tion|ción)(?: [\d.]{1,8})?(?: \([^()]{1,60}\))?(?:[.:]\**|\*\*[.:]?) /;
const startsWithPronoun = new RegExp(`^${inAnyLanguage("pronouns")} `, "iu");
const leansBack = new RegExp(
  `^(?:[^,]{1,60}, )?${anyOf("this that these those it its they their he his she her such both neither another others here")}\\b|^${anyOf(`so then
    but and or yet now next instead otherwise again later ex for_example for_instance as_it as_they if_true if_false if_so if_not the_two the_same
    the_other the_second the_third in_the_first in_the_second at_the_same`)}\\b`,
  "i",
);
const pointsAway =
  /\b(?:this|these|here|the (?:following|former|latter|previous|example|figure|table|animation)|our example|as follows|(?:figure|table|section|lines?) \d\w*|chapters?|the code (?:on|prints)|(?:noted|discussed|mentioned|shown|described) (?:in|earlier|later)|let(?:['’]s| us)|we will|(?:above|below)(?! (?:the|an?|that|its|zero|\d)))\b/i;
/**
 * Matches a command such as "Sort the list." by the article after its first word. The listed words, mostly prepositions and
 * conjunctions, are no verbs.
 */
const imperative = new RegExp(
  `^(?!${anyOf(`In On At For From With Without Within By To As If When Whenever Where What While Once After Before Because Since Although Though
    Like Unlike During Under Over Until Unless Through Throughout Among Between Across Along Around About Against Inside Outside Near Upon
    Above Below Beyond Despite Both All Only Even Half Of Today Sometimes Often Thus Whereas`)} )[A-Z][a-z]+(?<!ing|ly) (?:the|each|your) |, (?:select|choose) the `,
);
/** The head of a table in a PDF, or a heading in bold. */
const label = /^\*\*[^*:.]+\*\*(?:$| `)/;
/** "3. **Draw.** A circle for …" is a step with a title, and defines nothing. */
const titledStep = /^\d+[.)]\s+\*\*[^*]+\.\*\*/;
const instructs = new RegExp(
  `^${anyOf(`imagine suppose consider assume let try see look visit watch click read write enter explain describe identify discuss
    explore notice think hold take add ask find create print test run use define calculate compute call divide check given make`)} (?!is|are|of)`,
  "i",
);

/** Caches the teaching parts of each passage, because a job looks at each of its passages many times. */
const known = new WeakMap<Prose, readonly Part[]>();

/** The parts of a passage without objectives, exercises and prompt injections. */
export function teachingPartsOf(passage: Prose): readonly Part[] {
  let teaching = known.get(passage);
  if (teaching === undefined) {
    const parts = partsOf(withoutInjections(passage.markdown));
    const filler = fillerIn(parts, passage.heading);
    teaching = parts.filter((part) => !filler.has(part));
    known.set(passage, teaching);
  }
  return teaching;
}

/** The sentences and list items of a passage. A row of a glossary becomes "term: meaning". */
export function statementsOf(passage: Prose): Statement[] {
  const parts = teachingPartsOf(passage);
  const isExample = / › [^›]* example$/.test(passage.heading);
  let example = -1;
  return parts.flatMap((part, at) =>
    sentencesIn(part).map((sentence, position) => {
      const markdown = tidied(sentence);
      const text = plainInlineText(markdown);
      // The rest of the paragraph belongs to the example, unless it introduces a term.
      if (/^(?:ex:|imagine|suppose|consider)/i.test(text)) example = part.block;
      const isInExample =
        part.kind === "sentence" && (isExample || example === part.block) && !markdown.includes("**");
      const isAside = isInExample || instructs.test(text) || imperative.test(text) || label.test(markdown);
      const isIntact = !/~~|\(image:page-/.test(sentence);
      return {
        isAside,
        isIntact,
        opensExample: /^(?:ex:|example:|for example,|for instance,)/i.test(text),
        markdown,
        text,
        quote: plainInlineText(sentence),
        isItem: part.kind === "item" && position === 0,
        isRow: part.kind === "row",
        opensParagraph: position === 0 && parts[at - 1]?.block !== part.block,
        standsAlone:
          !isAside &&
          isIntact &&
          !(position === 0 && titledStep.test(part.markdown)) &&
          isWhole(markdown, part) &&
          !needsContext(text),
      };
    }),
  );
}

/** Whether a text only makes sense together with the text around it. */
export function needsContext(text: string): boolean {
  return [leansBack, startsWithPronoun, pointsAway].some((each) => each.test(text));
}

/** Opinions and hedged claims are true of many things. */
export function isHedged(text: string): boolean {
  return /\b(?:can be used|does not|also|may|might|often|sometimes|important|useful|common|many|various|several|examples?|another|other|similar\w*|I|my|of them)\b/.test(
    text,
  );
}

function sentencesIn({ kind, markdown, head }: Part): string[] {
  if (kind === "sentence") return markdown.split(/(?<=\.) - /);
  if (kind === "item") return partsOf(markdown.replace(/^\S+\s+/, "")).map((part) => part.markdown);
  const isGlossary = /^\|[^|]*\|\W*(?:description|definition|meaning|purpose)/i.test(head);
  const [term, meaning = ""] = isGlossary ? cellsOf(markdown).map((cell) => cell.trim()) : [];
  return term ? [`${term}: ${partsOf(meaning)[0]?.markdown ?? ""}`] : [];
}

function tidied(sentence: string): string {
  const bare = sentence
    .replaceAll(/!\[[^[\]]*\]\([^()]*\)/g, "")
    .replaceAll(/(?<![\w\]])\[([^[\]]*)\]\([^()]*\)/g, "$1")
    .replaceAll(reference, "")
    .replace(definitionLabel, "")
    .trim();
  return opener.test(bare) ? capitalized(bare.replace(opener, "")) : bare;
}

/** Whether a statement looks complete. A page break or a formula can cut a sentence in two. */
function isWhole(markdown: string, { kind }: Part): boolean {
  if (/[:?？]$/.test(markdown) || /\. ?\. ?\./.test(markdown)) return false;
  if (markdown.split("“").length !== markdown.split("”").length) return false;
  return kind !== "sentence" || (/[.。।۔][”"*)]{0,3}$/.test(markdown) && !/^[\p{Ll}(“"—]/u.test(markdown));
}

/** With a capital at the start, unless that is code or a word such as "pH". */
export function capitalized(markdown: string): string {
  return markdown.replace(/^\**\p{Ll}(?![\p{Lu}-]|[\w.]*\()/u, (start) => start.toUpperCase());
}
