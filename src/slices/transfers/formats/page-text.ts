/**
 * Turns the HTML of a page into Markdown. The converter for questions does most of it. First, we repair the links, and
 * simplify what pages have and questions don't: tables that only arrange things.
 */
import { unescape as percentDecoded } from "node:querystring";
import { DomUtils, parseDocument } from "htmlparser2";
import type { Xml as Element } from "#engines/inspector/documents/xml.ts";
import {
  excerpt,
  fromHtml,
  isPlayer,
  isToolLaunch,
  looksLikeHtml,
  Reading,
  sourceOf,
  webAddressOf,
} from "#slices/items/formats/api.ts";
import type { PackedFile } from "./archive.ts";
import type { FoundCourse } from "./found-course.ts";
import { type FoundItem, linkTo } from "./found-item.ts";

/** What the addresses in one text mean. */
export interface Addresses {
  /** The file in the package. */
  file(address: string): PackedFile | undefined;
  /** The key of the item that a link leads to. Empty for the course itself. */
  item(address: string): string | undefined;
}

const blocks = /^(table|h[1-6]|iframe|video|pre|blockquote)$/;
/** A cell with more text than this is a column of the page, and no longer data. */
const cellLengthMax = 600;

/** Adds HTML to the text of `item`, and notes what is lost. */
export function addHtml(course: FoundCourse, item: FoundItem, html: string, addresses: Addresses): void {
  const reading = new Reading(course.images(addresses.file));
  const document = parseDocument(html);
  const elements = DomUtils.findAll(() => true, document.children);
  for (const element of elements) {
    const { name, attribs } = element;
    // Canvas adds "Links to an external site" to links.
    if (/^(head|title|meta|param|track)$/.test(name) || /screenreader-only/.test(attribs.class ?? ""))
      DomUtils.removeElement(element);
    else if (name === "table" && isLayout(element)) unwrapTable(element);
    else if (/^(main|nav|aside|details|summary)$/.test(name)) element.name = "div";
    else if (isPlayer(element)) repairPlayer(element, addresses);
    else if (name === "a" && attribs.href !== undefined) repairLink(element, addresses);
  }
  const markdown = fromHtml(DomUtils.getOuterHTML(document, { encodeEntities: "utf8" }), reading);
  item.text = [item.text, markdown].filter(Boolean).join("\n\n");
  item.notes.push(...reading.notes);
}

/** For fields that are plain text here, and sometimes HTML in the original. */
export function plainText(text = ""): string {
  if (!looksLikeHtml(text)) return text;
  const lines = text.replaceAll(/\s+/g, " ").replaceAll(/<br ?\/?>|<\/(?:p|div|li)>/gi, "\n");
  return DomUtils.textContent(parseDocument(lines))
    .replaceAll(/ ?\n ?/g, "\n")
    .trim();
}

/** The title of an HTML page, and its `meta` elements by name. */
export function headOf(html: string): { readonly title: string; readonly meta: ReadonlyMap<string, string> } {
  const { children } = parseDocument(html.split(/<body/i, 1)[0] ?? "");
  const [title] = DomUtils.getElementsByTagName("title", children);
  const meta = DomUtils.getElementsByTagName("meta", children);
  return {
    title: title === undefined ? "" : DomUtils.textContent(title),
    meta: new Map(meta.map(({ attribs }) => [attribs.name ?? "", attribs.content ?? ""])),
  };
}

function repairLink({ attribs }: Element, addresses: Addresses): void {
  const address = attribs.href?.trim() ?? "";
  // Headings get anchors of their own, and the page lists them.
  if (address.startsWith("#")) delete attribs.href;
  else if (isToolLaunch(address)) attribs.href = webAddressOf(address) ?? address;
  else if (address.startsWith("//")) attribs.href = `https:${address}`;
  else if (/^(https?|mailto):/i.test(address)) attribs.href = address.replaceAll(/\s/g, "%20");
  else {
    const key = addresses.item(address);
    if (key !== undefined) attribs.href = linkTo(key);
  }
}

/** The converter links to what a player shows, so a file in the package needs its new address first. */
function repairPlayer(player: Element, addresses: Addresses): void {
  const source = sourceOf(player)?.attribs;
  const address = source?.src || source?.data;
  if (!address || player.attribs.type?.startsWith("image/")) return;
  if (isToolLaunch(address) || webAddressOf(address) !== null) return;
  const key = addresses.item(address);
  if (!key) return;
  player.attribs.src = linkTo(key);
  player.attribs.title ||= excerpt(
    percentDecoded(
      address
        .replace(/[?#].*/s, "")
        .split("/")
        .at(-1) ?? "",
    ),
    200,
  );
}

/** The rows and cells of a table, without those of tables inside it. */
function partsOf(element: Element): Element[] {
  return element.children.flatMap((child) => {
    if (!("attribs" in child) || !/^(thead|tbody|tfoot|tr|td|th|caption|colgroup|col)$/.test(child.name))
      return [];
    return /^t[dh]$/.test(child.name) ? [child] : [child, ...partsOf(child)];
  });
}

/** A Markdown table has one line in each cell, so it would ruin a page that a table arranges. */
function isLayout(table: Element): boolean {
  const parts = partsOf(table);
  const cells = parts.filter(({ name }) => /^t[dh]$/.test(name));
  const isLarge = (cell: Element) =>
    DomUtils.textContent(cell).trim().length > cellLengthMax ||
    (cell.name === "td" && DomUtils.existsOne(({ name }) => blocks.test(name), cell.children));
  const rows = parts.filter(({ name }) => name === "tr").length;
  return table.attribs.role === "presentation" || rows <= 1 || cells.length <= rows || cells.some(isLarge);
}

function unwrapTable(table: Element): void {
  for (const part of [table, ...partsOf(table)]) part.name = "div";
}
