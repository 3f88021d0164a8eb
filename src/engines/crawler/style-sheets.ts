/** Finds the style sheets that a page links to or imports. */
import { DomUtils } from "htmlparser2";
import { fitsScreen } from "../html/css-cascade.ts";
import type { Page } from "../html/parse.ts";
import { normalizedUrl } from "./addresses.ts";
import type { StyleSheets } from "./port.ts";

/** For one page, with imports. */
const sheetsMax = 20;

interface LinkedSheets {
  /** In the order of the cascade. */
  readonly texts: string[];
  /** The addresses that aren't in `known`. */
  readonly missing: string[];
  /** False if a sheet is missing or beyond the limit. */
  readonly isComplete: boolean;
}

/** The style sheets that a page links to or imports, except those for printing and for other themes. */
export function linkedSheets(page: Page, url: string, known: StyleSheets): LinkedSheets {
  const seen = new Set<string>();
  const texts: string[] = [];
  const missing: string[] = [];
  function follow(href: string, from: string): void {
    const address = normalizedUrl(href, from);
    if (address === null || seen.has(address) || seen.add(address).size > sheetsMax) return;
    const sheet = known.get(address);
    if (sheet === undefined) {
      missing.push(address);
      return;
    }
    for (const imported of importsIn(sheet.text)) follow(imported, sheet.url);
    texts.push(sheet.text);
  }
  const baseHref = DomUtils.findOne(({ name, attribs }) => name === "base" && "href" in attribs, page)
    ?.attribs.href;
  const base = normalizedUrl(baseHref ?? "", url) ?? url;
  for (const element of DomUtils.findAll(({ name }) => name === "link" || name === "style", page)) {
    const { rel = "", href, media, disabled } = element.attribs;
    if (!fitsScreen(media) || disabled !== undefined) continue;
    if (href && /\bstylesheet\b/i.test(rel) && !/\balternate\b/i.test(rel)) follow(href, base);
    for (const imported of importsIn(DomUtils.textContent(element))) follow(imported, base);
  }
  return { texts, missing, isComplete: texts.length === seen.size };
}

function importsIn(css: string): string[] {
  const rules = css
    .replaceAll(/\/\*[\s\S]*?(?:\*\/|$)/g, "")
    .matchAll(/@import\s*(?:url\(\s*)?(?:"([^"]*)"|'([^']*)'|([^\s"');]+))\s*\)?([^;]*)/gi);
  return [...rules]
    .filter(([, , , , media = ""]) => fitsScreen(media.replace(/layer(?:\([^()]*\))?/, "")))
    .map(([, double, single, bare]) => double ?? single ?? bare ?? "");
}
