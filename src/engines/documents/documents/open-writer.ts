/** Writes the content of an OpenDocument text, cell or frame as HTML. */

import { isMonospaceFont } from "#shared/html/characters.ts";
import { codeLineCharactersMax } from "#shared/html/code.ts";
import type { Viewer } from "#shared/html/legibility.ts";
import { ListCounter, listItem, numberIn } from "#shared/html/list-labels.ts";
import { escaped } from "#shared/html/tree.ts";
import { inFont } from "../passages/formatting.ts";
import { element, imageTypeOf, imageWriter, isShownImage, tableCell, withLooks } from "./html.ts";
import { noteOf } from "./objects.ts";
import { openObject } from "./open-objects.ts";
import { type OpenStyles, pointsOf } from "./open-styles.ts";
import type { DocumentParts } from "./parts.ts";
import { allIn, attributeOf, childOf, childrenOf, contentOf, nameOf, textIn, type Xml } from "./xml.ts";

/** What an element gets from those around it. */
export interface Around {
  /** The names of their styles, the innermost first. */
  readonly styles: readonly string[];
  /** Null if we can't tell. */
  readonly background: string | null;
  /** For content without headings of its own: a cell, a text on a slide. */
  readonly isInner: boolean;
}

interface List {
  readonly style: string | null;
  /** From 1. */
  readonly level: number;
  readonly counter: ListCounter;
}

/** Deleted text, comments, pronunciations, declarations and templates aren't part of the text. */
const unread = /^(?:tracked-changes|annotation|ruby-text|forms|notes|number|title|desc|.*-(?:decls|source))$/;
const colorProperties = [
  ["text", "background-color"],
  ["paragraph", "background-color"],
  ["table-cell", "background-color"],
  ["table-row", "background-color"],
  ["table", "background-color"],
  ["section", "background-color"],
] as const;

export const countOf = (node: Xml, attribute: string) =>
  Math.max(1, Number(attributeOf(node, attribute)) || 1);

export const spansOf = (cell: Xml) => ({
  rows: countOf(cell, "number-rows-spanned"),
  columns: countOf(cell, "number-columns-spanned"),
});

/** The rows or columns of a table, also in groups, without those of tables inside it. */
export function tableParts(parent: Xml, name: "table-row" | "table-column"): Xml[] {
  return childrenOf(parent).flatMap((child) => {
    if (nameOf(child) === name) return [child];
    return /-(?:group|rows|columns)$/.test(child.name) ? tableParts(child, name) : [];
  });
}

export class OpenWriter {
  readonly #parts: DocumentParts;
  readonly #styles: OpenStyles;
  readonly #viewer: Viewer;
  readonly #writeImage = imageWriter();
  readonly #headings = new ListCounter();
  /** By the id of a list, and by its style for the latest one. */
  readonly #counters = new Map<string, ListCounter>();

  constructor(parts: DocumentParts, styles: OpenStyles, viewer: Viewer) {
    this.#parts = parts;
    this.#styles = styles;
    this.#viewer = viewer;
  }

  async blocks(node: Xml, around: Around): Promise<string> {
    let html = "";
    for (const child of childrenOf(node)) html += await this.block(child, around);
    return html.replaceAll("</pre><pre>", "\n");
  }

  async block(node: Xml, outer: Around): Promise<string> {
    if (unread.test(nameOf(node)) || this.#isHidden(node, outer)) return "";
    const around = this.inside(node, outer);
    switch (nameOf(node)) {
      case "h": {
        const level = Math.min(10, countOf(node, "outline-level"));
        const isListed =
          node.parent !== null && "name" in node.parent && node.parent.name.endsWith("list-item");
        const isCounted = !isListed && attributeOf(node, "is-list-header") !== "true";
        const label = isCounted ? this.#label({ style: null, level, counter: this.#headings }, node) : "";
        const html = `${escaped(label)} ${await this.inline(node, around)}`.trim();
        return element(around.isInner ? "p" : `h${Math.min(level, 6)}`, html);
      }
      case "p": {
        const level = this.#styles.headingLevel(attributeOf(node, "style-name"));
        const plain = this.#isCode(node, around) ? "pre" : "p";
        return element(
          level === null || around.isInner ? plain : `h${level}`,
          await this.inline(node, around),
        );
      }
      case "list":
        return this.#list(node, this.#outerList(node), around);
      case "table":
        return this.#table(node, around);
      case "frame":
        return this.#frame(node, around);
      default:
        return this.blocks(node, around);
    }
  }

  /** Adds an element's own style. */
  inside(node: Xml, around: Around, style = attributeOf(node, "style-name")): Around {
    if (style === "") return around;
    const own = colorProperties.map(([group, name]) => this.#styles.property([style], group, name));
    const color = own.find((each) => each.startsWith("#"))?.slice(1);
    const isFilled = ["graphic", "paragraph"].some((group) =>
      /^(?!none)./.test(this.#styles.property([style], group, "fill")),
    );
    return {
      ...around,
      styles: [style, ...around.styles],
      background: color ?? (isFilled ? null : around.background),
    };
  }

  /** Indentation means something in code, and only a monospace font tells that it is code. */
  #isCode(paragraph: Xml, { styles }: Around): boolean {
    const fonts = contentOf(paragraph)
      .filter((each) => (typeof each === "string" ? each : textIn(each)).trim() !== "")
      .map((each) => (typeof each === "string" ? styles : [attributeOf(each, "style-name"), ...styles]))
      .map((names) => this.#styles.property(names, "text", "font-name"));
    const lines = 1 + allIn(paragraph, "line-break").length;
    return (
      fonts.length > 0 &&
      fonts.every(isMonospaceFont) &&
      textIn(paragraph).length <= codeLineCharactersMax * lines
    );
  }

  #isHidden(node: Xml, { styles }: Around): boolean {
    const isHidden =
      this.#styles.isSwitchedOff(node) ||
      // Notes and frames have styles of their own, but are hidden along with the text that they're in.
      (["note", "frame"].includes(nameOf(node)) &&
        this.#styles.property(styles, "text", "display") === "none");
    if (isHidden) this.#viewer.hidden.push(textIn(node));
    return isHidden;
  }

  #outerList(list: Xml): List {
    const [paragraph] = allIn(list, "p");
    const style =
      attributeOf(list, "style-name") ||
      this.#styles.listOf(paragraph ? attributeOf(paragraph, "style-name") : "");
    const continued = attributeOf(list, "continue-numbering") === "true" ? `style ${style}` : "";
    const counter = this.#counters.get(attributeOf(list, "continue-list") || continued) ?? new ListCounter();
    for (const key of [attributeOf(list, "id"), `style ${style}`])
      if (key !== "") this.#counters.set(key, counter);
    return { style, level: 1, counter };
  }

  async #list(node: Xml, list: List, around: Around): Promise<string> {
    let items = "";
    for (const item of childrenOf(node)) {
      const [first] = childrenOf(item).filter((child) => !/^(soft-page-break|number)$/.test(nameOf(child)));
      const isCounted = nameOf(item) === "list-item" && first !== undefined && nameOf(first) !== "list";
      const label = isCounted ? this.#label(list, item) : "";
      let inner = "";
      for (const child of childrenOf(item))
        inner +=
          nameOf(child) === "list"
            ? await this.#list(
                child,
                { ...list, style: attributeOf(child, "style-name") || list.style, level: list.level + 1 },
                around,
              )
            : await this.block(child, nameOf(child) === "h" ? around : { ...around, isInner: true });
      if (/^<h\d>/.test(inner))
        items += listItem(
          "",
          inner.replace(">", () => `>${escaped(label)} `),
        );
      else if (inner !== "") items += listItem(label, inner);
    }
    return element(items.includes("data-label") ? "ol" : "ul", items);
  }

  /** Counts an item, and returns a label such as "2.1)". It's empty for a bullet. */
  #label({ style, level, counter }: List, item: Xml): string {
    const looks = this.#styles.listLevel(style, level);
    if (looks === undefined) return "";
    const start = Number(attributeOf(item, "start-value"));
    if (start > 0) counter.restart(level - 1);
    counter.next(level - 1, start || countOf(looks, "start-value"));
    if (attributeOf(looks, "num-format") === "") return "";
    const shown = Math.min(level, countOf(looks, "display-levels"));
    const numbers = Array.from({ length: shown }, (_, at) => level - shown + at).map((each) =>
      numberIn(
        attributeOf(this.#styles.listLevel(style, each + 1) ?? looks, "num-format"),
        counter.current(each) ?? 1,
      ),
    );
    return (
      attributeOf(looks, "num-prefix") +
      numbers.filter(Boolean).join(".") +
      attributeOf(looks, "num-suffix")
    ).trim();
  }

  async #table(table: Xml, around: Around): Promise<string> {
    let rows = "";
    // The cells of a table on a slide get their colors from a template.
    const inner = {
      ...around,
      isInner: true,
      background: attributeOf(table, "template-name") ? null : around.background,
    };
    for (const row of tableParts(table, "table-row")) {
      let cells = "";
      for (const cell of childrenOf(row, "table-cell")) {
        const html = tableCell(await this.block(cell, this.inside(row, inner)), spansOf(cell));
        cells += html.repeat(Math.min(countOf(cell, "number-columns-repeated"), 40));
      }
      rows += `<tr>${cells}</tr>`;
    }
    return element("table", element("tbody", rows));
  }

  async #frame(frame: Xml, around: Around): Promise<string> {
    const alt = [childOf(frame, "title"), childOf(frame, "desc")]
      .flatMap((each) => (each === undefined ? [] : [textIn(each).trim()]))
      .filter((text) => text !== "")
      .join(": ");
    const image = childOf(frame, "image");
    const object = childOf(frame, "object") ?? childOf(frame, "object-ole");
    if (object !== undefined) {
      const shown = await openObject(object, this.#parts);
      if (shown !== null) return shown;
      if (image === undefined || !isShownImage(attributeOf(image, "href"))) return noteOf("embedded file");
    }
    // A frame with a table also holds a preview picture of it. Use the table, not the picture.
    if (image === undefined || childOf(frame, "table"))
      return this.blocks(frame, { ...around, isInner: true });
    const name = attributeOf(image, "href");
    const bytes = await this.#parts.bytes(name);
    return this.#writeImage(bytes && { mediaType: imageTypeOf(name), bytes }, alt);
  }

  async inline(node: Xml, around: Around): Promise<string> {
    let html = "";
    for (const each of contentOf(node))
      html += typeof each === "string" ? this.#text(each, around) : await this.#run(each, around);
    return html;
  }

  #text(text: string, { styles, background }: Around): string {
    const given = (name: string) => this.#styles.property(styles, "text", name);
    const ink = given("use-window-font-color") === "true" ? "" : given("color").slice(1);
    const blendsIn = ink !== "" && background !== null && this.#viewer.blendsIn(ink, background);
    if (given("display") === "none" || pointsOf(given("font-size")) < this.#viewer.fontSizeMin || blendsIn) {
      this.#viewer.hidden.push(text);
      return text.replace(/\S+/g, "");
    }
    const font = (given("font-name") || given("font-family"))
      .replaceAll("'", "")
      .replace(/(?<=Symbol|dings)\d$/, "");
    return withLooks(escaped(inFont(font, text)), {
      s: /^(?!none)./.test(given("text-line-through-style")),
      sup: /^(super|[1-9])/.test(given("text-position")),
      sub: /^(sub|-)/.test(given("text-position")),
    });
  }

  async #run(node: Xml, outer: Around): Promise<string> {
    if (unread.test(nameOf(node)) && !node.name.startsWith("text:title")) return "";
    if (this.#isHidden(node, outer)) return "";
    const around = this.inside(node, outer);
    switch (nameOf(node)) {
      case "s":
        return " ".repeat(Math.min(countOf(node, "c"), 100));
      case "tab":
        return "\t";
      case "line-break":
        return "<br />";
      case "span": {
        const given = (name: string) =>
          this.#styles.property([attributeOf(node, "style-name")], "text", name);
        return withLooks(await this.inline(node, around), {
          strong: /^(bold|[6-9]00)$/.test(given("font-weight")),
          em: /^(italic|oblique)$/.test(given("font-style")),
          u: /^(?!none)./.test(given("text-underline-style")),
        });
      }
      case "a":
        return `<a href="${escaped(attributeOf(node, "href"))}">${await this.inline(node, around)}</a>`;
      case "note": {
        const body = childOf(node, "note-body") ?? node;
        const texts: string[] = [];
        for (const paragraph of allIn(body, "p"))
          texts.push(await this.inline(paragraph, this.inside(paragraph, { ...around, styles: [] })));
        return ` (${texts.join(" ").trim()})`;
      }
      case "frame":
        return this.#frame(node, { ...around, background: null });
      // A paragraph here is inside a shape, which can lie on top of anything, so its background is unknown.
      case "p":
        return ` ${await this.inline(node, { ...around, background: null })} `;
      default:
        return this.inline(node, around);
    }
  }
}
