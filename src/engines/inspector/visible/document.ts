/** Office documents and web pages, without what they hide. */
import { DomUtils, parseDocument } from "htmlparser2";
import { decodeText } from "#base/text-kinds.ts";
import type { DocumentFormat } from "../documents/formats.ts";
import { openParts } from "../documents/parts.ts";
import { readDocumentBytes } from "../documents/read-document.ts";
import type { Xml } from "../documents/xml.ts";
import { blocksOfHtml } from "../passages/html.ts";
import { blendsIn, hexColor, type Seen, seen, textOfBlocks, white } from "./seen.ts";
import { visibleWord } from "./word.ts";

/** With less text for each picture, the work is probably in the pictures. */
const charactersPerPictureMin = 300;

/** Throws if the document doesn't have this format. */
export async function seenInDocument(file: Buffer, format: DocumentFormat): Promise<Seen> {
  const { bytes, hidden, isUnchecked } = await withoutHiddenText(file, format);
  const { html, isCut } = await readDocumentBytes(bytes, format);
  const pictures = html.match(/<img /g)?.length ?? 0;
  // Readers don't see the descriptions of pictures.
  const text = textOfBlocks(
    blocksOfHtml(html.replaceAll(/<img [^>]*>/g, " (picture) "), format === "pptx" || format === "odp"),
  );
  if (isCut && (format === "xlsx" || format === "ods"))
    return seen(text, hidden, ["some rows"], { isUnchecked });
  return seen(text, hidden, isCut || text.length < pictures * charactersPerPictureMin ? ["pictures"] : [], {
    isUnchecked,
  });
}

async function withoutHiddenText(
  bytes: Buffer,
  format: DocumentFormat,
): Promise<{ bytes: Buffer; hidden: string[]; isUnchecked: boolean }> {
  if (format === "docx") return visibleWord(bytes, await openParts(bytes));
  if (format !== "html") return { bytes, hidden: [], isUnchecked: true };
  const page = parseDocument(decodeText(bytes));
  const nodes = DomUtils.filter(
    (node) => node.type === "comment" || ("attribs" in node && isHidden(node)),
    page,
  );
  nodes.forEach(DomUtils.removeElement);
  return {
    bytes: Buffer.from(DomUtils.getOuterHTML(page)),
    hidden: nodes.map((node) => ("data" in node ? node.data : DomUtils.textContent(node))),
    // Style sheets and scripts have countless other ways.
    isUnchecked: true,
  };
}

const hidingStyle =
  /;(?:display:none|visibility:hidden|color:transparent|(?:opacity|font-size):0(?!\.[1-9])|font-size:[0-3](?:\.\d+)?p[xt]|(?:left|top|text-indent):-\d{3})/;
const styleOf = ({ attribs }: Xml) =>
  `;${attribs.style ?? ""};color:${attribs.color}`.toLowerCase().replaceAll(/\s/g, "");

function isHidden(element: Xml): boolean {
  const style = styleOf(element);
  return (
    "hidden" in element.attribs || hidingStyle.test(style) || (hasPaleInk(style) && !hasBackground(element))
  );
}

/** Other ways to write a color leave the page unchecked, as every web page is. */
function hasPaleInk(style: string): boolean {
  const [, name, short, long, numbers] =
    /;color:(?:(white)|#([\da-f]{3})\b|#([\da-f]{6})|rgba?\((\d+,\d+,\d+))/.exec(style) ?? [];
  const ink =
    short?.replaceAll(/./g, "$&$&") ?? long ?? (numbers && hexColor(numbers.split(",").map(Number)));
  return name !== undefined || (ink !== undefined && blendsIn(ink, white));
}

function hasBackground(node: Xml["parent"]): boolean {
  if (node === null || !("attribs" in node)) return false;
  return /;background(?:-color)?:(?!white|#fff)/.test(styleOf(node)) || hasBackground(node.parent);
}
