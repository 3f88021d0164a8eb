/** Finds the article in a page with Mozilla's Readability, as Firefox does for its reader view. */
import { createHash } from "node:crypto";
import { Readability } from "@mozilla/readability";
import { withoutHidden } from "#base/folding.ts";
import { plainText } from "#base/plain-text.ts";
import { withoutInjections } from "../chat/untrusted.ts";
import { normalizedUrl } from "./addresses.ts";
import { attributesOf, type PageElement, select } from "./dom.ts";
import { htmlToMarkdown } from "./markdown.ts";
import { declaredMetadata, detectLanguage, readingDifficulty, shortLine, topicsIn } from "./metadata.ts";
import { type Article, articleLengthMax } from "./port.ts";

/** Letters outside of links. A table of contents has fewer. */
const lettersMin = 80;
const hidingStyle =
  /display:\s*none|visibility:\s*hidden|(?:^|[;\s])(?:font-size|opacity):\s*0(?![.\d])|(?:left|text-indent):\s*-\d{4}/i;

/** Null if the page has hardly any text. It changes `document`. */
export async function readArticle(document: PageElement, base: string): Promise<Article | null> {
  const declared = declaredMetadata(document, base);
  const headings = select(document, "h1").map(({ textContent }) => shortLine(textContent ?? ""));
  const pageTitle = shortLine(document.querySelector("title")?.textContent ?? "");
  await prepare(document, base);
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
  };
}

/** Saves what Readability would lose, and removes what it would keep although no one sees it. */
async function prepare(document: PageElement, base: string): Promise<void> {
  for (const element of select(document, "template, nav, [hidden]")) element.remove();
  for (const element of select(document, "[style]"))
    if (hidingStyle.test(element.getAttribute("style") ?? "")) element.remove();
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
    // The sign that links to a heading's own anchor.
    if (href.startsWith("#") && !/[\p{L}\p{N}]/u.test(link.textContent ?? "")) link.remove();
    else link.setAttribute("href", (!href.startsWith("#") && normalizedUrl(href, base)) || "");
  }
  // Readability takes a highlighter's class "comment" for readers' comments.
  for (const block of select(document, "pre")) {
    const language = /\blang(?:uage)?-([\w+#-]{1,30})/.exec(block.outerHTML.slice(0, 300))?.[1] ?? "";
    for (const lineBreak of select(block, "br")) lineBreak.replaceWith("\n");
    block.replaceWith(elementLike(block, "pre", block.textContent ?? "", { "data-language": language }));
  }
  // This is how MathJax 2 keeps formulas.
  for (const script of select(document, 'script[type^="math/tex"]')) {
    const display = script.getAttribute("type")?.includes("display") ? "block" : "inline";
    script.replaceWith(elementLike(script, "code", script.textContent ?? "", { "data-math": display }));
  }
  for (const math of select(document, "math")) {
    const source = math.querySelector('annotation[encoding="application/x-tex"]')?.textContent;
    const tex = source ?? (await import("mathml-to-latex")).MathMLToLaTeX.convert(math.outerHTML);
    math.replaceWith(
      elementLike(math, "code", tex, { "data-math": math.getAttribute("display") ?? "inline" }),
    );
  }
}

function elementLike(old: PageElement, name: string, text: string, attributes: Record<string, string>) {
  const element = old.ownerDocument.createElement(name);
  element.textContent = text;
  for (const [attribute, value] of Object.entries(attributes)) element.setAttribute(attribute, value);
  return element;
}
