/** The displayed text of a sheet, to convert between places on screen and offsets in the text. */
import { literalPattern } from "../../../shared/literal-pattern.ts";

interface TextRun {
  readonly node: Node;
  readonly from: number;
}

export class SheetText {
  readonly text: string;
  readonly #runs: TextRun[] = [];

  constructor(sheet: Element) {
    // Formulas are left out, because their text changes when their renderer has loaded.
    const walker = document.createTreeWalker(sheet, NodeFilter.SHOW_TEXT, (node) =>
      node.parentElement?.closest(".annotation-layer, math, .formula")
        ? NodeFilter.FILTER_REJECT
        : NodeFilter.FILTER_ACCEPT,
    );
    let text = "";
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      this.#runs.push({ node, from: text.length });
      text += node.nodeValue ?? "";
    }
    this.text = text;
  }

  /** The part of the text that `range` covers. Null if there is none. */
  spanOf(range: Range): { readonly from: number; readonly to: number } | null {
    const covered = this.#runs.filter(({ node }) => range.intersectsNode(node));
    const [first, last] = [covered[0], covered.at(-1)];
    if (first === undefined || last === undefined) return null;
    const end = last.node === range.endContainer ? range.endOffset : (last.node.nodeValue?.length ?? 0);
    const from = first.from + (first.node === range.startContainer ? range.startOffset : 0);
    return from < last.from + end ? { from, to: last.from + end } : null;
  }

  /** The rectangles of these characters in the viewport. */
  rectangles(from: number, to: number): DOMRect[] {
    return this.#runs.flatMap((run) => {
      const length = run.node.nodeValue?.length ?? 0;
      if (run.from >= to || run.from + length <= from) return [];
      const range = document.createRange();
      range.setStart(run.node, Math.max(0, from - run.from));
      range.setEnd(run.node, Math.min(length, to - run.from));
      return [...range.getClientRects()].filter(({ width }) => width > 0);
    });
  }

  /** The offset of the word that is closest to a point in the viewport, or 0. */
  wordNear(x: number, y: number): number {
    const distance = ({ left, right, top, bottom }: DOMRect) =>
      Math.hypot(Math.max(left - x, 0, x - right), 4 * Math.max(top - y, 0, y - bottom));
    const range = document.createRange();
    const runs = this.#runs.filter(({ node }) => /\S/.test(node.nodeValue ?? ""));
    const run = closest(runs, ({ node }) => {
      range.selectNodeContents(node);
      return Math.min(...[...range.getClientRects()].map(distance));
    });
    if (run === undefined) return 0;
    const word = closest([...(run.node.nodeValue ?? "").matchAll(/\S{1,20}/gu)], ({ index }) => {
      range.setStart(run.node, index);
      range.setEnd(run.node, index + 1);
      return distance(range.getBoundingClientRect());
    });
    return run.from + (word?.index ?? 0);
  }

  /** Where `quote` is now. A later release may display the same text a little differently. */
  relocate(quote: string, offset: number): number {
    if (this.text.startsWith(quote, offset)) return offset;
    const places = [this.text.lastIndexOf(quote, offset), this.text.indexOf(quote, offset)];
    const found = places.filter((at) => at >= 0);
    return closest(found, (at) => Math.abs(at - offset)) ?? offset;
  }

  /** The first place with these words. Ignores case and spaces, which PDFs leave out between lines. */
  find(words: string): { readonly from: number; readonly to: number } | null {
    const characters = [...words.replaceAll(/\s/g, "")];
    const pattern = characters.map(literalPattern).join("\\s*");
    const match = pattern === "" ? null : new RegExp(pattern, "iu").exec(this.text);
    return match && { from: match.index, to: match.index + match[0].length };
  }
}

function closest<Item>(items: readonly Item[], distance: (item: Item) => number): Item | undefined {
  const distances = items.map(distance);
  return items[distances.indexOf(distances.reduce((one, other) => Math.min(one, other), Infinity))];
}
