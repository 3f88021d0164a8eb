/** Where the words of a PDF's page are, so that a passage can be cut out and its words highlighted. */
import { readPagePicture } from "../../../../src/shared/place-address.ts";
import { plainText } from "../../../../src/shared/text/plain-text.ts";
import type { PDFPageProxy } from "../files/pdf-open.ts";
import { findQuote, wordsOf } from "../places/find-quote.ts";

/** In points from the top left corner of the page. */
export type Area = Readonly<Record<"left" | "top" | "width" | "height", number>>;

export interface PageWord extends Area {
  /** As `wordsOf` compares it. */
  readonly key: string;
}

const margin = { x: 10, y: 2 };
/** The least width of a cutout, in points. A few words on their own would otherwise be enlarged to a headline. */
const widthMin = 240;

/** A file only says where each run of text is, so we measure its words in a similar font. A scan has none. */
export async function wordsOnPage(page: PDFPageProxy): Promise<PageWord[]> {
  const viewport = page.getViewport({ scale: 1 });
  const { items, styles } = await page.getTextContent();
  const ruler = document.createElement("canvas").getContext("2d");
  if (ruler === null) return [];
  return items.flatMap((item) => {
    if (!("str" in item)) return [];
    const [a, b, , , x, y] = item.transform as [number, number, number, number, number, number];
    const length = Math.hypot(a, b) || 1;
    const [cos, sin] = [a / length, b / length];
    const pointAt = (along: number, up: number) =>
      viewport.convertToViewportPoint(x + along * cos - up * sin, y + along * sin + up * cos) as [
        number,
        number,
      ];
    ruler.font = `20px ${styles[item.fontName]?.fontFamily ?? "sans-serif"}`;
    const whole = ruler.measureText(item.str).width || 1;
    const offsetOf = (at: number) => {
      const share = ruler.measureText(item.str.slice(0, at)).width / whole;
      return item.width * (item.dir === "rtl" ? 1 - share : share);
    };
    return wordsOf(item.str).map(({ key, from, to }) => {
      const corners = [
        pointAt(offsetOf(from), -0.25 * item.height),
        pointAt(offsetOf(to), 0.9 * item.height),
      ];
      return { key, ...around(corners.map(([left, top]) => ({ left, top, width: 0, height: 0 }))) };
    });
  });
}

/** The words from the first to the last of a text. None if it isn't on the page. */
export function wordsOfText(words: readonly PageWord[], text: string): readonly PageWord[] {
  const span = findQuote(
    words.map(({ key }) => key),
    text,
  );
  return span === null ? [] : words.slice(span[0], span[1] + 1);
}

/** The part of the page with a passage, its formulas and its figures. Null if we can't find it. */
export function areaOfPassage(words: readonly PageWord[], markdown: string): Area | null {
  const pictures = Array.from(markdown.matchAll(/page(?:-\d+){5}/g), ([id]) => readPagePicture(id) ?? []);
  const own = wordsOfText(words, plainText(markdown));
  if (own.length === 0) return null;
  const { left, top, width, height } = around([...own, ...pictures.flat()]);
  return {
    left: left - margin.x,
    top: top - margin.y,
    width: Math.max(width, widthMin) + 2 * margin.x,
    height: height + 2 * margin.y,
  };
}

function around(areas: readonly Area[]): Area {
  const left = Math.min(...areas.map((area) => area.left));
  const top = Math.min(...areas.map((area) => area.top));
  const right = Math.max(...areas.map((area) => area.left + area.width));
  const bottom = Math.max(...areas.map((area) => area.top + area.height));
  return { left, top, width: right - left, height: bottom - top };
}
