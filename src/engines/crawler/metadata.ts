/** What a page says about itself, and what its text shows. */
import { cleanLine } from "#base/folding.ts";
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { plainInlineText, plainText } from "#shared/text/plain-text.ts";
import { markedTermsIn } from "../text-analysis/defined-terms.ts";
import { normalizedUrl } from "./addresses.ts";
import { attributesOf, type PageElement } from "./dom.ts";

const lineLengthMax = 200;
const topicsMax = 8;
/** Fewer words say nothing about how hard a text is. */
const wordsMin = 50;

export function shortLine(text: string): string {
  return cleanLine(text.slice(0, 10 * lineLengthMax).replaceAll(/\p{Cc}/gu, " "))
    .slice(0, lineLengthMax)
    .toWellFormed();
}

/** From HTML's own tags, Dublin Core and Open Graph. Readability finds the title, the author and most dates. */
export function declaredMetadata(document: PageElement, base: string) {
  const meta = (...names: string[]) =>
    attributesOf(
      document,
      names.map((name) => `meta[name="${name}" i], meta[property="${name}"]`).join(),
      "content",
    );
  const [licenseLink] = [
    ...attributesOf(document, '[rel~="license"]', "href"),
    ...attributesOf(document, 'footer a[href*="creativecommons.org/licenses/"]', "href"),
  ].flatMap((link) => normalizedUrl(link, base) ?? []);
  const [language = ""] = attributesOf(document, "html", "lang");
  return {
    language: /^[a-z]{2,3}(?![a-z])/.exec(language.toLowerCase())?.[0] ?? "",
    license: shortLine(licenseName(licenseLink ?? meta("dcterms.license", "dc.rights")[0] ?? "")),
    date: meta("date", "dc.date", "dcterms.date")[0] ?? attributesOf(document, "time", "datetime")[0] ?? "",
    keywords: meta("keywords", "article:tag", "dc.subject").flatMap((list) => list.split(",")),
  };
}

function licenseName(license: string): string {
  if (license.includes("creativecommons.org/publicdomain/zero/")) return "CC0";
  const [, terms, version] = /creativecommons\.org\/licenses\/([a-z-]+)\/([\d.]+)/.exec(license) ?? [];
  return terms === undefined ? license : `CC ${terms.toUpperCase()} ${version}`;
}

/** Empty if it's unclear. */
export async function detectLanguage(text: string): Promise<string> {
  // Its tables take half a second to load, and most pages declare their language.
  const { eld } = await import("eld/extrasmall");
  return eld.detect(text.slice(0, 2_000)).language;
}

/** The author's keywords, then the terms that the text introduces. Without either, its headings. */
export function topicsIn(keywords: readonly string[], markdown: string): string[] {
  const terms = [...keywords, ...markedTermsIn(markdown)];
  const headings = [...markdownBlocks(markdown)].flatMap((block) =>
    block.kind === "heading" ? [plainInlineText(block.title)] : [],
  );
  const topics = (terms.length > 0 ? terms : headings).map(shortLine).filter((topic) => /\p{L}/u.test(topic));
  return [...new Map(topics.map((topic) => [topic.toLowerCase(), topic])).values()].slice(0, topicsMax);
}

/**
 * LIX (Björnsson, 1968): words per sentence plus the percentage of words with over six letters. About 30 for a novel and
 * 55 for a research paper. Unlike Flesch's formula, it needs no rules for syllables. Null for too little prose, which
 * includes scripts without spaces.
 */
export function readingDifficulty(markdown: string): number | null {
  const sentences = [...markdownBlocks(markdown)]
    .flatMap((block) =>
      block.kind === "text" ? plainText(block.source).split(/(?<=[\p{Sentence_Terminal}:])\s|\n/u) : [],
    )
    .map((sentence) => sentence.split(/\s+/).filter((word) => /\p{L}/u.test(word)))
    .filter(({ length }) => length > 0);
  const words = sentences.flat();
  if (words.length < wordsMin || words.length < 3 * sentences.length) return null;
  const long = words.filter((word) => (word.match(/\p{L}/gu)?.length ?? 0) > 6);
  return Math.round(words.length / sentences.length + (100 * long.length) / words.length);
}
