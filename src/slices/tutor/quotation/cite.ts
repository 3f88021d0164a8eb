/** The citations for what an answer shows. */
import { markdownOf, ownHeading } from "#engines/text-analysis/parts.ts";
import { matchingWords } from "#slices/search/api.ts";
import type { Citation } from "../pipeline/chunks.ts";
import { checkedCitations, hasQuote } from "../pipeline/citations.ts";
import type { Tools } from "../pipeline/tools.ts";
import type { Found } from "./context.ts";
import { allPartsOf, type Excerpt } from "./excerpts.ts";

/** Numbered from 1, in order. An excerpt that the student may no longer read has none. */
export function cite(
  { quoted, further = [] }: { readonly quoted: readonly Excerpt[]; readonly further?: readonly Excerpt[] },
  tools: Tools,
): Promise<Citation[]> {
  const drafts = [...quoted, ...further].map((excerpt, at) => ({
    number: at + 1,
    role: at < quoted.length ? ("source" as const) : ("further" as const),
    passage: excerpt.passage,
    quote: highlightOf(excerpt),
  }));
  return checkedCitations(drafts, tools);
}

/** The citation of a passage that the answer shows: with the words to highlight, and where the student can read on. */
export function asShown(citation: Citation, { passage, parts }: Excerpt, found: Found | null): Citation {
  const all = allPartsOf(passage);
  const end = all.findLastIndex(({ text }) => text === parts.at(-1)?.text);
  const text = `${ownHeading(passage.heading)}\n${passage.text}`;
  return {
    ...citation,
    readOn: { passageId: passage.id, rest: markdownOf(all.slice(end + 1)) },
    matches: found ? matchingWords(text, found.question, found.retrieved.language) : [],
  };
}

/** The key part as it's stored. Tables are stored in another form than they are shown. */
function highlightOf({ passage, parts, key }: Excerpt): string {
  const texts = [key, ...parts].flatMap(({ text }) => [
    text,
    ...text.split("|").sort((a, b) => b.length - a.length),
  ]);
  return texts.find((text) => hasQuote(passage, text))?.trim() ?? "";
}
