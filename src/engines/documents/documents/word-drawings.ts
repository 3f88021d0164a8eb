/**
 * Mammoth reads what is written in a document, but not what is drawn: formulas, text boxes, charts, diagrams, the numbers of lists. So we
 * rewrite the document first. Text boxes move to where Mammoth finds them. Everything else gets a mark, which we
 * replace with its HTML afterwards.
 */
import { buffer } from "node:stream/consumers";
import { ZipFile } from "yazl";
import { escaped } from "#shared/html/tree.ts";
import { removeHiddenRuns } from "../visible/word.ts";
import { formulaHtml } from "./formulas.ts";
import { embeddedNote, noteAt, type ObjectNotes, objectNotes } from "./objects.ts";
import type { DocumentParts } from "./parts.ts";
import type { OpenedDocument } from "./read-document.ts";
import { spellOutFormatting, wordElements } from "./word-formatting.ts";
import { wordNumbering } from "./word-numbering.ts";
import { wordStyles } from "./word-styles.ts";
import {
  allIn,
  attributeOf,
  childrenOf,
  contentOf,
  descend,
  nameOf,
  relationsOf,
  relationsPart,
  rootOf,
  textIn,
  withoutAlternatives,
  type Xml,
} from "./xml.ts";

export interface RedrawnWord {
  readonly archive: Buffer;
  /** Adds the drawings and the labels of lists to the HTML that Mammoth created. */
  readonly withDrawings: (html: string) => string;
  /** Whether some of the text could be hidden in a way that we can't check. */
  readonly isUnchecked: boolean;
}

/** Mammoth never reads these parts, and some are large. */
const unread = /\/(charts|diagrams|embeddings|fonts)\//;
/** A character that no font uses. */
const mark = "\u{10fffd}";
const written = `xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"`;
const drawn = `xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing" xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"`;

export async function redrawnWord({ parts, viewer }: OpenedDocument): Promise<RedrawnWord> {
  const styles = wordStyles(rootOf(await parts.text("word/styles.xml")));
  const theme = rootOf(await parts.text("word/theme/theme1.xml"));
  const labelOf = wordNumbering(rootOf(await parts.text("word/numbering.xml")), styles);
  const fragments: string[] = [];
  const changed = new Map<string, Buffer>();
  let isUnchecked = false;
  for (const name of await writtenParts(parts)) {
    const root = rootOf(await parts.text(name));
    if (root === null) continue;
    withoutAlternatives(root);
    if (removeHiddenRuns(root, { styles, theme, viewer }).isUnchecked) isUnchecked = true;
    spellOutFormatting(root, styles);
    const relations = relationsOf(rootOf(await parts.text(relationsPart(name))), name);
    const notes = await objectNotes(root, relations, parts);
    const writer = new WordWriter({ relations, notes, fragments, labelOf });
    changed.set(name, Buffer.from(writer.document(root)));
  }
  return {
    archive: await archiveWith(changed, parts),
    isUnchecked,
    withDrawings: (html) =>
      html
        .replaceAll(new RegExp(`${mark}(\\d+)${mark}`, "gu"), (_, at) => fragments[Number(at)] ?? "")
        .replaceAll(/<li><label>([^<]*) <\/label>/g, '<li data-label="$1">'),
  };
}

/** The document itself, its footnotes and its endnotes. */
async function writtenParts(parts: DocumentParts): Promise<string[]> {
  const start = rootOf(await parts.text("_rels/.rels"));
  const document = (start === null ? [] : childrenOf(start, "Relationship")).find((each) =>
    each.attribs.Type?.endsWith("/officeDocument"),
  );
  const main = document?.attribs.Target?.replace(/^\//, "") ?? "word/document.xml";
  const relations = relationsOf(rootOf(await parts.text(relationsPart(main))), main);
  return [main, ...[...relations.values()].filter((name) => /\/(foot|end)notes\d*\.xml$/.test(name))];
}

/** A copy for Mammoth, with some parts replaced. */
async function archiveWith(changed: ReadonlyMap<string, Buffer>, parts: DocumentParts): Promise<Buffer> {
  const zip = new ZipFile();
  for (const name of parts.names()) {
    const bytes =
      unread.test(name) || name.endsWith("/") ? null : (changed.get(name) ?? (await parts.bytes(name)));
    if (bytes !== null) zip.addBuffer(bytes, name, { compress: false });
  }
  zip.end();
  return buffer(zip.outputStream);
}

interface Setting {
  readonly relations: ReadonlyMap<string, string>;
  readonly notes: ObjectNotes;
  /** Gets the HTML for each mark. */
  readonly fragments: string[];
  readonly labelOf: (paragraph: Xml) => string;
}

class WordWriter {
  readonly #setting: Setting;

  constructor(setting: Setting) {
    this.#setting = setting;
  }

  /** The root declares every prefix, so that elements can move anywhere. */
  document(root: Xml): string {
    const prefixes: Record<string, string> = {};
    const collect = (node: Xml) => {
      for (const [name, value] of Object.entries(node.attribs))
        if (name.startsWith("xmlns:")) prefixes[name] ??= value;
      childrenOf(node).forEach(collect);
    };
    collect(root);
    return this.#element(root, root.name, { ...prefixes, ...root.attribs });
  }

  #element(node: Xml, name = node.name, attributes: Readonly<Record<string, string>> = node.attribs): string {
    const given = Object.entries(attributes).map(([key, value]) => ` ${key}="${escaped(value)}"`);
    return `<${name}${given.join("")}>${this.#inside(node)}</${name}>`;
  }

  #inside(node: Xml): string {
    return contentOf(node)
      .map((each) => (typeof each === "string" ? escaped(each) : this.#node(each)))
      .join("");
  }

  #node(node: Xml): string {
    switch (nameOf(node)) {
      case "p": {
        // A paragraph whose mark was deleted runs into the next.
        const label = descend(node, "pPr", "rPr", "del") ? "" : this.#setting.labelOf(node).trim();
        if (label !== "" && textIn(node).trim() !== "")
          node.children.unshift(
            ...wordElements(`<w:r>${this.#marked(`<label>${escaped(label)} </label>`)}</w:r>`),
          );
        return this.#element(node);
      }
      case "oMath":
      case "oMathPara":
        return `<w:r ${written}>${this.#marked(formulaHtml(node))}</w:r>`;
      case "drawing": {
        const isPicture = allIn(node, "graphicData").some((data) => childrenOf(data, "pic").length > 0);
        return isPicture ? this.#element(node) : this.#drawing(node);
      }
      case "object": {
        const file = allIn(node, "OLEObject")[0];
        const image = allIn(node, "imagedata")[0];
        const preview =
          image === undefined ? "" : (this.#setting.relations.get(attributeOf(image, "id")) ?? "");
        const note = file === undefined ? null : embeddedNote(attributeOf(file, "ProgID"), preview);
        return note === null ? this.#element(node) : this.#marked(note);
      }
      // Mammoth only looks for text in rectangles, so every other shape becomes one.
      case "oval":
      case "line":
      case "polyline":
      case "curve":
      case "arc":
        return this.#element(node, node.name.replace(/(?<!\w)\w+$/, "rect"));
      default:
        return this.#element(node);
    }
  }

  /** The content of a drawing in order, however its shapes are grouped. */
  #drawing(node: Xml): string {
    return childrenOf(node)
      .map((each) => {
        const note = noteAt(each, this.#setting.notes);
        if (note !== null) return this.#marked(note);
        if (nameOf(each) === "txbxContent") return `<w:pict ${written}>${this.#element(each)}</w:pict>`;
        if (nameOf(each) !== "pic") return this.#drawing(each);
        const alt = escaped(allIn(each, "cNvPr")[0]?.attribs.descr ?? "");
        return `<w:drawing ${written} ${drawn}><wp:inline><wp:docPr descr="${alt}"/><a:graphic><a:graphicData>${this.#element(each)}</a:graphicData></a:graphic></wp:inline></w:drawing>`;
      })
      .join("");
  }

  #marked(html: string): string {
    return `<w:t ${written}>${mark}${this.#setting.fragments.push(html) - 1}${mark}</w:t>`;
  }
}
