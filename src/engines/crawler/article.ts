/** Finds the article in a page with Mozilla's Readability, as Firefox does for its reader view. */
import { createHash } from "node:crypto";
import { Readability } from "@mozilla/readability";
import { withoutHidden } from "#base/folding.ts";
import { emptiedMark } from "#shared/html/collapsed.ts";
import { isLostFormula } from "#shared/html/formulas.ts";
import {
  elementsIn,
  type HtmlNode,
  htmlOf,
  isElement,
  isEmbedded,
  named,
  textOf,
} from "#shared/html/tree.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { withoutInjections } from "../language-models/untrusted.ts";
import { normalizedUrl } from "./addresses.ts";
import { attributesOf, type PageElement, parseHtml, select } from "./dom.ts";
import { htmlToMarkdown } from "./markdown.ts";
import { declaredMetadata, detectLanguage, readingDifficulty, shortLine, topicsIn } from "./metadata.ts";
import { type Article, articleLengthMax } from "./port.ts";

/** An article needs at least this many letters outside of links. A table of contents has fewer. */
const lettersMin = 80;

/** Null if the page has hardly any text. `page` is from `convertHtml`, and is changed. */
export async function readArticle(page: readonly HtmlNode[], base: string): Promise<Article | null> {
  keepBoxes(page, "site");
  const document = parseHtml(htmlOf(page));
  const declared = declaredMetadata(document, base);
  const headings = select(document, "h1").map(({ textContent }) => shortLine(textContent ?? ""));
  const pageTitle = shortLine(document.querySelector("title")?.textContent ?? "");
  prepare(document, base);
  const content = elementsIn(named(elementsIn(page), /^(?:article|main)$/));
  const hasLostPart = content.some((each) => isEmbedded(each) || isLostFormula(each));
  const found = new Readability(document as never, { keepClasses: true }).parse();
  const whole = htmlToMarkdown(found?.content ?? "")
    .slice(0, articleLengthMax)
    .toWellFormed()
    .replaceAll("\0", "");
  const safe = withoutInjections(whole);
  const hadInjections = safe !== withoutHidden(whole);
  const markdown = hadInjections ? safe : whole;
  const withoutLinks = markdown.replaceAll(/\[[^[\]]*\]\([^()\s]*\)/g, "");
  if (found === null || (withoutLinks.match(/\p{L}/gu)?.length ?? 0) < lettersMin) return null;
  const text = plainText(markdown);
  // A title often has the site's name too, and the heading doesn't.
  const heading = headings.find((each) => each !== "" && pageTitle.startsWith(each));
  const publishedAt = Date.parse(found.publishedTime ?? declared.date);
  return {
    title: shortLine(withoutInjections(heading ?? (found.title || headings[0] || ""))),
    markdown,
    fingerprint: createHash("sha256").update(text.toLowerCase().replaceAll(/\s+/g, "")).digest("base64url"),
    author: shortLine(found.byline ?? ""),
    publishedAt: Number.isNaN(publishedAt) ? null : publishedAt,
    language: declared.language || (await detectLanguage(text)),
    license: declared.license,
    topics: topicsIn(declared.keywords, markdown),
    difficulty: readingDifficulty(markdown),
    hadInjections,
    lacksParts: hasLostPart || Boolean(found.content?.includes(emptiedMark)),
  };
}

/** Saves what Readability would lose, and removes what it would keep although no one sees it. */
function prepare(document: PageElement, base: string): void {
  // `rt` holds the pronunciation above Japanese words (furigana), which would split those words for search.
  for (const element of select(document, "template, nav, rt")) element.remove();
  // Readability ignores that a page has marked its content. Scripts stay for their metadata (JSON-LD).
  if (select(document, "main").length === 1)
    for (const element of select(document, "body > *, body :has(main) > *"))
      if (!/^(main|script)$/i.test(element.nodeName) && element.querySelector("main") === null)
        element.remove();
  // An id made from a heading, such as "related-rates" or "comments", would make Readability drop that section.
  for (const heading of select(document, "body :is(h1, h2, h3, h4, h5, h6)")) {
    heading.setAttribute("id", "");
    const anchor = `#${heading.parentNode?.getAttribute("id")}`;
    if (attributesOf(heading, "a", "href").includes(anchor)) heading.parentNode?.setAttribute("id", "");
  }
  for (const link of select(document, "a[href]")) {
    const href = link.getAttribute("href") ?? "";
    // Remove the permalink symbol next to a heading, which only links to the heading's own anchor.
    if (href.startsWith("#") && !/[\p{L}\p{N}]/u.test(link.textContent ?? "")) link.remove();
    else link.setAttribute("href", (!href.startsWith("#") && normalizedUrl(href, base)) || "");
  }
}

/** Names of elements that Readability mistakes for a site's navigation or decoration, or drops if they contain a link. */
const boxName =
  /admonition|alert|banner|callout|complementary|extra|header|note|remark|scroll|sidebar|supplemental|warning/i;

/** Inside an article, a warning or a remark in a box belongs to the text, unless it's mostly links. */
function keepBoxes(nodes: readonly HtmlNode[], place: "site" | "article" | "box"): void {
  const lengthOf = (some: readonly HtmlNode[]) => textOf(some).replaceAll(/\s/g, "").length;
  const isInText = place !== "site" || named(nodes, /^p$/).length > 1;
  for (const element of nodes.filter(isElement)) {
    const { name, attribs, children } = element;
    const looksLikeBox =
      /^(aside|fieldset|blockquote)$/.test(name) ||
      boxName.test(`${attribs.class} ${attribs.id} ${attribs.role}`);
    const isBox =
      isInText && looksLikeBox && 2 * lengthOf(named(elementsIn(children), /^a$/)) < lengthOf(children);
    if (isBox) element.attribs = { ...attribs, class: "", id: "", role: "" };
    if ((isBox || place === "box") && /^(aside|fieldset|footer|div)$/.test(name)) element.name = "section";
    const isArticle = /^(article|main)$/.test(name) || attribs.role === "main";
    keepBoxes(children, isArticle ? "article" : isBox ? "box" : place);
  }
}
