/** Finds the lines of a PDF that belong to its pages rather than to its problems. Pure. */
import type { Strip, StrippedFile } from "./strips.ts";

/** Running heads and page numbers are within this share of the top or bottom. */
const edge = 0.13;

/** A page number is a line of digits at an edge. A running head is at the same height on another page. */
export function withRunningHeads({ strips, pages }: StrippedFile): Strip[] {
  const byPage = Map.groupBy(
    strips.filter(({ text, drawing }) => text !== "" || drawing),
    ({ area }) => area?.page,
  );
  const depthOf = ({ area }: Strip) => (area?.top ?? 0) / (pages[(area?.page ?? 0) - 1]?.height ?? 1);
  const isHigh = (strip: Strip) => depthOf(strip) <= edge;
  const isAtEdge = (strip: Strip) => isHigh(strip) || depthOf(strip) >= 1 - edge;
  const atEdge = [...byPage.values()].flat().filter(isAtEdge);
  // Only a number at either end can differ, and not in bold: each page of an exam may begin with "Problem" and its number.
  const keyOf = ({ text, style, area, drawing }: Strip) =>
    `${Math.round((area?.top ?? 0) / 6)} ${text === "" && drawing} ${style === "bold" || text.split(" ").length < 3 ? text : text.replace(/^\d+ | \d+(?:(?: \p{L}+ | ?\/ ?)\d+)?$/u, "")}`;
  const copies = Map.groupBy(atEdge, keyOf);
  const isLastNumber = (strip: Strip) =>
    byPage.get(strip.area?.page)?.at(-1) === strip &&
    (strip.baseline ?? 0) > (pages[(strip.area?.page ?? 0) - 1]?.height ?? 0) / 2 &&
    (strip.style === "bold" ? /^\d+$/ : /^(?:\p{L}+\.? )?[\d\s/–-]+$/u).test(strip.text);
  const numbers = atEdge.filter(isLastNumber);
  // Handwriting can run past the number of its page. A logo there has the same ink on every page.
  const isWrittenOn = (strip: Strip) =>
    Boolean(strip.drawing) &&
    numbers.includes(strip) &&
    numbers.every((other) => other === strip || other.drawing !== strip.drawing);
  const isHead = (strip: Strip) =>
    isAtEdge(strip) &&
    (isLastNumber(strip) || (copies.get(keyOf(strip))?.length ?? 0) >= Math.max(2, pages.length / 3));
  /** A head can have several lines and a logo. Its first line can differ, such as by the page's number. */
  const headsOf = (fromEdge: readonly Strip[]) =>
    fromEdge.filter((strip, at) => isHead(strip) && fromEdge.slice(1, at).every(isHead));
  const heads = new Set(
    [...byPage.values()].flatMap((own) => [
      ...headsOf(own.filter(isHigh)),
      ...headsOf(own.filter((strip) => !isHigh(strip)).toReversed()),
    ]),
  );
  return strips.map((strip) => {
    if (isWrittenOn(strip)) return { ...strip, text: "", prose: "" };
    return heads.has(strip) ? { ...strip, isRunningHead: true } : strip;
  });
}
