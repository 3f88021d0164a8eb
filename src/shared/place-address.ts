/** Addresses that open a material at a place and highlight a quote there, for search results and citations. */

const placeKinds = ["page", "heading", "slide", "time", "line"] as const;

export interface Place {
  readonly kind: (typeof placeKinds)[number];
  /** Counts from 1. For `time`, the seconds from the start. */
  readonly number: number;
  /** The number that is printed on a page, such as "942" or "xii", if it differs. */
  readonly label?: string;
  /** Only in a handout with several slides on each page. */
  readonly slides?: SlideRange;
}

/** The numbers that are printed on the slides of one page. */
export type SlideRange = Readonly<Record<"first" | "last", number>>;

/** Places are stored with at most 40 characters. */
const labelCharactersMax = 17;

/** The place of a page of a PDF: `page=2`, or `page=2&label=942` if another number is printed on it. */
export function pagePlace(number: number, label = ""): string {
  const encoded = encodeURIComponent(label.trim().toWellFormed());
  const isUseful = encoded !== "" && encoded !== String(number) && encoded.length <= labelCharactersMax;
  return isUseful ? `page=${number}&label=${encoded}` : `page=${number}`;
}

/** The place of a page with several slides, such as `page=5&slides=8-9`. */
export const handoutPlace = (number: number, { first, last }: SlideRange) =>
  `${pagePlace(number)}&slides=${first}-${last}`;

/** Marks a page of a PDF, or a heading of a web page, as a slide. */
export const asSlide = (place: string) => `${place}&slide`;

/** Whether the passage at this place is a whole slide, in any kind of deck. */
export const isSlide = (place: string) => /^slide=|&slide$/.test(place);

/** The id of a picture of a part of a page. `area` is left, top, right and bottom, in points from the top left corner. */
export function pagePictureId(page: number, area: readonly number[]): string {
  const edges = area.map((edge, at) => Math.max(0, at < 2 ? Math.floor(edge) : Math.ceil(edge)));
  return ["page", page, ...edges].join("-");
}

/** Outside its material, a picture in Markdown must say where it is from. */
export function withImagesFrom(materialId: string, markdown: string): string {
  return markdown.replaceAll(/\]\(image:(?=[\w-]+\))/g, `$&${materialId}/`);
}

/** The opposite of `pagePictureId`. Null for the id of another picture. */
export function readPagePicture(id: string) {
  if (!/^page(-\d{1,5}){5}$/.test(id)) return null;
  const [, page = 1, left = 0, top = 0, right = 0, bottom = 0] = id.split("-").map(Number);
  return right > left && bottom > top ? { page, left, top, width: right - left, height: bottom - top } : null;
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
  if (kind === undefined) return null;
  const label = new URLSearchParams(fragment).get("label");
  const [, first, last] = /&slides=(\d{1,4})-(\d{1,4})/.exec(fragment) ?? [];
  return {
    kind,
    number: Number(number),
    ...(label ? { label } : {}),
    ...(first ? { slides: { first: Number(first), last: Number(last) } } : {}),
  };
}

/** Such as "slide 18" or "page 3", in English. Empty for a heading or a time. */
export function placeName(place: string): string {
  const found = readPlace(place);
  if (found === null || found.kind === "heading" || found.kind === "time") return "";
  return `${isSlide(place) ? "slide" : found.kind} ${found.label ?? found.number}`;
}

/** The quote in the fragment of an address, or an empty text. */
export function readQuote(fragment: string): string {
  return (new URLSearchParams(fragment).get("quote") ?? "").slice(0, 2 * endCharactersMax + quoteGap.length);
}
