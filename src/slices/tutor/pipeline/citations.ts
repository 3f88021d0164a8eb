/** The only way to make a citation, so that none is ever made up. */
import type { Passage } from "#slices/search/api.ts";
import type { Citation } from "./chunks.ts";
import type { Tools } from "./tools.ts";

export interface CitationDraft extends Pick<Citation, "number" | "role" | "quote"> {
  readonly passage: Passage;
}

/** The text with single spaces between its words. */
export const oneLine = (text: string) => text.replaceAll(/\s+/g, " ").trim();

/** A text with each mark such as [1] replaced, along with the space before it. In code and formulas, the same characters stay. */
export function withMarks(text: string, replace: (number: number) => string): string {
  const pattern = /```[^`]*```|`[^`\n]*`|\$\$[^$]*\$\$|\$[^$\n]*\$| ?\[(\d{1,3})\]/g;
  return text.replaceAll(pattern, (found, number?: string) => (number ? replace(Number(number)) : found));
}

/** Whether a passage has this text, letter for letter. Only spaces and line breaks may differ. */
export function hasQuote(passage: Pick<Passage, "text">, quote: string): boolean {
  return quote.trim() !== "" && oneLine(passage.text).includes(oneLine(quote));
}

/**
 * The citations whose quote is in their passage, if that is still stored and the student may still read it. Call it
 * just before sending them, or any text of their passages.
 */
export async function checkedCitations(
  drafts: readonly CitationDraft[],
  tools: Pick<Tools, "stillReadable" | "pathOf">,
): Promise<Citation[]> {
  const readable = await tools.stillReadable(drafts.map(({ passage }) => passage));
  return drafts
    .filter(({ passage, quote }) => readable.some(({ id }) => id === passage.id) && hasQuote(passage, quote))
    .map(({ number, role, passage, quote }) => {
      const { kind, sourceId, title, place, heading, origin } = passage;
      return {
        number,
        role,
        kind,
        sourceId,
        title,
        place,
        heading,
        quote,
        path: tools.pathOf(passage, quote),
        ...(origin && { origin }),
      };
    });
}
