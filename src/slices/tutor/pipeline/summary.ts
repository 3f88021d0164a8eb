/** Without a chat model, the only honest summary of a material is the one that its author wrote. */

import { blockQuote, partsOf } from "#engines/prose/parts.ts";
import { type Passage, searchTerms } from "#slices/search/api.ts";
import { checkedCitations } from "./citations.ts";
import type { Pieces } from "./pieces.ts";
import { highlightOf } from "./quote.ts";
import type { AnswerOptions, Tools } from "./tools.ts";
import { traced } from "./trace.ts";

const units = "(?:chapter|unit|week|lecture|section|page|material|document|reading)";
const asksSummary = new RegExp(
  `^(?:(?:please|can|could|you|give|me|an?|short|what|are|the) ){0,7}(?:summari[sz]e|summary|tl;?dr|(?:main|key) (?:points|ideas))(?: of)?(?: (.{1,80}))?$|^what(?: is|['’]?s) (this ${units}|${units} \\d{1,3}) about$`,
);
const openMaterial = new RegExp(`^(?:(?:this|the)(?: ${units})?)?$`);
const numbered = new RegExp(`^${units} (\\d{1,3})$`);
/** The best kind first. */
const summaryHeadings = [
  /\b(?:summary|key points|takeaways|conclusions?)$/i,
  /\b(?:overview|abstract|objectives|is about)$/i,
];
const passagesMax = 60;

/** Answers a request to summarize a material. False, without an answer, for any other message. */
export async function* quoteSummary(message: string, tools: Tools, options: AnswerOptions): Pieces<boolean> {
  const asked = asksSummary.exec(message.toLowerCase().replace(/(?: for me)?(?:,? please)?[?.! ]{0,9}$/, ""));
  if (asked === null || options.selectedText || options.attachmentText) return false;
  const name = asked[1] ?? asked[2] ?? "";
  const { passages } = yield* traced(tools, "retrieve", () =>
    tools.retrieve(`summary objectives ${name}`, passagesMax),
  );
  const sources = sourcesNamed(name, passages, options);
  const drafts = summaryHeadings
    .flatMap((pattern) =>
      passages.filter(({ sourceId, heading }) => sources.includes(sourceId) && pattern.test(heading)),
    )
    .slice(0, 1)
    .map((passage) => {
      const parts = partsOf(passage.markdown);
      return { number: 1, role: "source" as const, passage, quote: highlightOf({ passage, parts }) };
    });
  const [citation] = await checkedCitations(drafts, tools);
  if (citation && drafts[0]) {
    yield {
      text: `This is how the course sums it up [1]:\n\n${blockQuote(partsOf(drafts[0].passage.markdown))}`,
    };
    yield { citation };
    yield { verdict: { outcome: "quoted", offersInstructor: false, searchedFor: citation.title } };
    return true;
  }
  // Any other name may be a topic.
  if (!openMaterial.test(name) && !numbered.test(name)) return false;
  yield {
    text: "I found no summary of that to quote. Tell me the material's title, or ask about one idea in it.",
  };
  yield { verdict: { outcome: "asked_back", offersInstructor: false } };
  return true;
}

function sourcesNamed(name: string, passages: readonly Passage[], { materialId }: AnswerOptions): string[] {
  if (openMaterial.test(name)) return materialId === undefined ? [] : [materialId];
  const number = numbered.exec(name)?.[1];
  const terms = searchTerms(name);
  const isNamed = ({ title }: Passage) =>
    number === undefined
      ? terms.length > 0 && terms.every((term) => searchTerms(title).includes(term))
      : Number(/\d+/.exec(title)?.[0]) === Number(number);
  return passages.filter(isNamed).map(({ sourceId }) => sourceId);
}
