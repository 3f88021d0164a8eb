/** Summarizes in the author's words: the course's own summary, or else the key sentence of each part. */
import { asMarkdown } from "#engines/documents/passages/blocks.ts";
import { definedTermsIn } from "#engines/text-analysis/defined-terms.ts";
import { fillerIn } from "#engines/text-analysis/filler.ts";
import { blockQuote, type Part, partsOf } from "#engines/text-analysis/parts.ts";
import { needsContext } from "#engines/text-analysis/statements.ts";
import { type Passage, searchTerms } from "#slices/search/api.ts";
import type { Chunks } from "../pipeline/chunks.ts";
import type { AnswerOptions, Message, OutlineEntry, Tools } from "../pipeline/tools.ts";
import { traced } from "../pipeline/trace.ts";
import { cite } from "./cite.ts";
import { subjectTurns } from "./context.ts";
import type { Excerpt } from "./excerpts.ts";
import { reply } from "./nothing-found.ts";
import type { Quotation } from "./quote.ts";

interface Scope {
  readonly title: string;
  readonly materials: readonly OutlineEntry[];
}

export const summaryHeading = /\b(?:summary|key points|takeaways|conclusions?)[\s›]{0,3}$/i;
const materialsMax = 12;
const keySentencesMax = 7;
const sentenceTermsMin = 4;

/** Null, without a reply, if the message names no module or material. It may still name a topic. */
export async function* quoteSummary(
  { text, topic }: Message,
  tools: Tools,
  options: AnswerOptions,
): Chunks<Quotation | null> {
  const outline = await tools.outline();
  const isNamed = searchTerms(topic).length > 0;
  const scope = isNamed ? namedScope(outline, text, topic) : currentScope(outline, options);
  if (scope === undefined && isNamed && !/\d/.test(topic)) return null;
  const read = () =>
    Promise.all(
      (scope?.materials ?? []).slice(0, materialsMax).map((each) => tools.passagesOf(each.materialId)),
    );
  const materials = yield* traced(tools, "retrieve", read, (all) => `${all.flat().length} passages`);
  const own = ownSummary(materials);
  const excerpts = own === undefined ? keySentences(materials) : [own];
  const citations = await cite({ quoted: excerpts }, tools);
  const quoted = citations.flatMap(({ number }) => excerpts[number - 1] ?? []);
  if (scope === undefined || quoted.length === 0) {
    const verdict = yield* reply(
      "asked_back",
      "I found nothing to summarize there. Tell me the title of a module or material, or open it and ask again.",
    );
    return { verdict, citations: [], quoted: [], evidence: null };
  }
  const title = `“${asMarkdown(scope.title)}”`;
  const points = quoted.map(({ parts, passage }, at) => {
    const from = scope.materials.length > 1 ? `*${asMarkdown(passage.title)}:* ` : "";
    return `> - ${from}${blockQuote(parts).slice(2)} [${citations[at]?.number}]`;
  });
  yield {
    text: own
      ? `This is how the course sums up ${title} [1]:\n\n${blockQuote(own.parts)}`
      : `These are the key sentences of ${title}:\n\n${points.join("\n")}`,
  };
  for (const citation of citations) yield { citation };
  const verdict = { outcome: "quoted", offersInstructor: false, searchedFor: scope.title } as const;
  return { verdict, citations, quoted, evidence: null };
}

/** The open material, or the one that was quoted last. */
function currentScope(outline: readonly OutlineEntry[], options: AnswerOptions): Scope | undefined {
  const id = options.materialId ?? subjectTurns(options).at(-1)?.citations?.[0]?.sourceId;
  const material = outline.find(({ materialId }) => materialId === id);
  return material && { title: material.title, materials: [material] };
}

/** "Chapter 4" is the module with that number, or else the materials with it. "4.5" also finds "04-05". */
function namedScope(outline: readonly OutlineEntry[], text: string, topic: string): Scope | undefined {
  const modules = [...new Set(outline.flatMap(({ within }) => within))].map((title) => ({
    title,
    materials: outline.filter(({ within }) => within.includes(title)),
  }));
  const single = outline.map((material) => ({ title: material.title, materials: [material] }));
  const numbersIn = (name: string) => (/\d+(?:[.-]\d+)?/.exec(name)?.[0].split(/[.-]/) ?? []).map(Number);
  const numbers = numbersIn(topic);
  const isNamed = ({ title }: Scope) =>
    numbers.length > 0
      ? numbers.every((number, at) => numbersIn(title)[at] === number)
      : searchTerms(topic).every((term) => searchTerms(title).includes(term));
  // "Week 2" rather than "Lab 2"
  const shared = ({ title }: Scope) => searchTerms(title).filter((term) => searchTerms(text).includes(term));
  const [module] = modules.filter(isNamed).sort((one, other) => shared(other).length - shared(one).length);
  const named = single.filter(isNamed);
  if (module !== undefined || named.length === 1) return module ?? named[0];
  if (named.length > 1) return { title: topic, materials: named.flatMap(({ materials }) => materials) };
  return numbers.length === 1 && modules.every(({ title }) => !/\d/.test(title))
    ? modules[(numbers[0] ?? 0) - 1]
    : undefined;
}

/** The summary at the end of one of several materials only covers that one. A material that is a summary covers all. */
function ownSummary(materials: readonly (readonly Passage[])[]): Excerpt | undefined {
  const candidates = materials.flatMap((passages) => {
    const withText = passages.filter(({ markdown }) => explaining(markdown, "").length > 0);
    return materials.length === 1 ? withText : withText.slice(0, 1);
  });
  const passage = candidates.find(
    ({ heading, title }) => summaryHeading.test(heading) || summaryHeading.test(title),
  );
  const parts = explaining(passage?.markdown ?? "", "");
  return passage && parts[0] && { passage, parts, key: parts[0], score: 1 };
}

/** Sentences that introduce a term, or else the first of each heading. Spread evenly if there are too many. */
function keySentences(materials: readonly (readonly Passage[])[]): Excerpt[] {
  const perMaterial = Math.ceil(keySentencesMax / materials.length);
  const chosen = materials.flatMap((passages) => {
    const sections = Map.groupBy(passages, ({ heading, place }) => heading || place).values();
    const best = [...sections].flatMap((section) => {
      const sentences = section.flatMap((passage) =>
        explaining(passage.markdown, passage.heading)
          .filter(
            ({ kind, terms, text }) =>
              kind === "sentence" && terms.length >= sentenceTermsMin && !text.endsWith(":"),
          )
          .filter(({ text }) => !needsContext(text))
          .map((part) => ({ passage, parts: [part], key: part, score: Number(introducesTerm(part)) })),
      );
      return sentences.find(({ score }) => score > 0) ?? sentences.slice(0, 1);
    });
    const defining = best.filter(({ score }) => score > 0);
    return spread(defining.length >= Math.min(3, perMaterial) ? defining : best, perMaterial);
  });
  return spread(chosen, keySentencesMax);
}

function spread<Item>(items: readonly Item[], count: number): Item[] {
  const step = Math.max(1, items.length / count);
  return Array.from({ length: count }, (_, at) => items[Math.floor(at * step)]).flatMap((item) => item ?? []);
}

const introducesTerm = ({ markdown }: Part) => definedTermsIn(markdown).some(({ isMarked }) => isMarked);

/** The sentences and list items of a passage, without objectives and exercises. */
export function explaining(markdown: string, heading: string): Part[] {
  const parts = partsOf(markdown);
  const filler = fillerIn(parts, heading);
  return parts.filter((part) => (part.kind === "sentence" || part.kind === "item") && !filler.has(part));
}
