/** Addresses that open a material at a place and highlight a quote there, for search results and citations. */

const placeKinds = ["page", "heading", "slide", "time", "line"] as const;

export interface Place {
  readonly kind: (typeof placeKinds)[number];
  /** Counts from 1. For `time`, the seconds from the start. */
  readonly number: number;
}

/** Replaces the middle of a long quote. */
export const quoteGap = " … ";
const endCharactersMax = 120;

/**
 * The address of a place such as `page=3`, with plain text to highlight. Browsers don't send the fragment to servers,
 * so the quote is in no log.
 */
export function placeAddress(path: string, place: string, quote = ""): string {
  const fragment = new URLSearchParams(place);
  // Only words are compared. Without punctuation, the address also survives emails and Markdown links.
  const words = quote
    .replace(/.+/g, withoutHeads)
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, " ")
    .trim();
  if (words !== "") fragment.set("quote", words.length > 2 * endCharactersMax ? endsOf(words) : words);
  return fragment.size === 0 ? path : `${path}#${fragment}`;
}

/** Passages name the column of each cell ("Planet: Mars; Moons: 2"), but the table on the page doesn't. */
function withoutHeads(line: string): string {
  return /; [^:;]{1,80}: /.test(line) ? line.replace(/(^|; )[^:;]{1,80}: /g, " ") : line;
}

function endsOf(words: string): string {
  const start = words.slice(0, endCharactersMax).replace(/ \S*$/, "");
  return start + quoteGap + words.slice(-endCharactersMax).replace(/^\S* /, "");
}

/** Reads a place, or the fragment of an address without its `#`. Null if it names no place in a material. */
export function readPlace(fragment: string): Place | null {
  const [, name, number] = /^(\w+)=(\d{1,9})(?:&|$)/.exec(fragment) ?? [];
  const kind = placeKinds.find((each) => each === name);
  return kind === undefined ? null : { kind, number: Number(number) };
}

/** The quote in the fragment of an address, or an empty text. */
export function readQuote(fragment: string): string {
  return (new URLSearchParams(fragment).get("quote") ?? "").slice(0, 2 * endCharactersMax + quoteGap.length);
}
