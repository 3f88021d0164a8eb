/**
 * Turns the HTML of a page into Markdown. The converter for questions does most of it. First, we repair the links, and
 * simplify what pages have and questions don't: tables that only arrange things.
 */
import { unescape as percentDecoded } from "node:querystring";
import { DomUtils, parseDocument } from "htmlparser2";
import { excerpt } from "#engines/xml/unconvertible.ts";
import {
  elementsIn,
  type HtmlElement,
  type HtmlNode,
  hasClass,
  isElement,
  isEmbedded,
  named,
} from "#shared/html/tree.ts";
import {
  fromHtml,
  isToolLaunch,
  Reading,
  sourceOf,
  webAddressOf,
} from "#slices/question-bank/formats/api.ts";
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

/** Adds HTML to the text of `item`, and notes what is lost. */
export function addHtml(course: FoundCourse, item: FoundItem, html: string, addresses: Addresses): void {
  const reading = new Reading(course.images(addresses.file));
  const markdown = fromHtml(html, reading, (nodes) => repaired(nodes, addresses));
  item.text = [item.text, markdown].filter(Boolean).join("\n\n");
  item.notes.push(...reading.notes);
}

function repaired(nodes: readonly HtmlNode[], addresses: Addresses): HtmlNode[] {
  // Canvas adds "Links to an external site" to links.
  const kept = nodes.filter(
    (node) =>
      !isElement(node) ||
      !(/^(head|title|meta|param|track)$/.test(node.name) || hasClass(node, /^screenreader-only$/)),
  );
  for (const element of kept.filter(isElement)) {
    const { name, attribs } = element;
    element.children = repaired(element.children, addresses);
    if (name === "table" && isOneRowOrColumn(element)) attribs.role = "presentation";
    else if (isEmbedded(element)) repairPlayer(element, addresses);
    else if (name === "a" && attribs.href !== undefined) repairLink(element, addresses);
  }
  return kept;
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

function repairLink({ attribs }: HtmlElement, addresses: Addresses): void {
  const address = attribs.href?.trim() ?? "";
  // Headings get anchors of their own, and the page lists them. But a link can also name the section that it opens.
  if (address.startsWith("#")) {
    attribs["data-target"] ??= address;
    delete attribs.href;
  } else if (isToolLaunch(address)) attribs.href = webAddressOf(address) ?? address;
  else if (address.startsWith("//")) attribs.href = `https:${address}`;
  else if (/^(https?|mailto):/i.test(address)) attribs.href = address.replaceAll(/\s/g, "%20");
  else {
    const key = addresses.item(address);
    if (key !== undefined) attribs.href = linkTo(key);
  }
}

/** The converter links to what a player shows, so a file in the package needs its new address first. */
function repairPlayer(player: HtmlElement, addresses: Addresses): void {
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

function isOneRowOrColumn(table: HtmlElement): boolean {
  const rows = named(elementsIn([table]), /^tr$/);
  return rows.length <= 1 || rows.every(({ children }) => children.filter(isElement).length <= 1);
}
