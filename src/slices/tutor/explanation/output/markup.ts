/** Brings a model's Markdown into the form that our pages show, and finds markup that would load or link something. */
import { hasPhrase } from "#engines/text-analysis/wording.ts";
import { formulaPattern } from "#shared/text/plain-text.ts";

const code = /(```[^`]{0,8000}```|`[^`\n]{1,400}`)/;
const literal = new RegExp(`(${code.source.slice(1, -1)}|${formulaPattern.source})`);
/** A model's own numbers in brackets would look like our citations, so they become code. */
const numberInBrackets = /\w{0,40}((?:\[(?:source |\^)?\d{1,9}\]){1,9})/gi;
/** How a strong model names the passages that it used: `[P1]` or `[P1, P3]`. */
export const passageLabels = / ?\[P\d{1,3}(?:[,;] ?P?\d{1,3}){0,9}\]/g;

/** Changes what is outside `pattern`, which has one group. */
function outside(pattern: RegExp, markdown: string, change: (text: string) => string): string {
  return markdown
    .split(pattern)
    .map((part, at) => (at % 2 === 0 ? change(part) : part))
    .join("");
}

/** A text without its code and formulas. */
export function proseOf(markdown: string): string {
  return markdown
    .split(literal)
    .filter((_part, at) => at % 2 === 0)
    .join(" ");
}

/** The same words, with formulas between dollar signs, and nothing that looks like our own citations or quotations. */
export function normalized(markdown: string): string {
  const block = (_all: string, tex: string) => `$$${tex.trim().replaceAll(/\s+/g, " ")}$$`;
  const inline = (_all: string, tex: string) => `$${tex.trim()}$`;
  const withFormulas = outside(code, markdown.replaceAll(/```math\n([^`]{1,2000})```/g, block), (text) =>
    text
      .replaceAll(/^> /gm, "")
      .replaceAll(/(?<!\\)\\\[(.{1,2000}?)\\\]/gs, block)
      .replaceAll(/\$\$([^$]{1,2000})\$\$/g, block)
      .replaceAll(/\\\((.{1,500}?)\\\)/g, inline),
  );
  // In a formula such as `E[X](1 - p)`, a space changes nothing, and no reader can take it for a link.
  const spaced = withFormulas.replaceAll(new RegExp(formulaPattern, "g"), (tex) =>
    tex.replaceAll("](", "] ("),
  );
  return outside(literal, spaced, (text) =>
    text
      .replaceAll(/【([P\d, ]{1,40})】/g, "[$1]")
      .replaceAll(numberInBrackets, "`$&`")
      .replaceAll(/(\\begin\{(\w{1,12}\*?)\}.{1,2000}?\\end\{\2\})/gs, block)
      .replaceAll(/\$ ([^$\n]{0,99}[\\^_=][^$\n]{0,99}) \$/g, inline)
      .replaceAll(/\b[A-Z]\w{1,30}<[A-Z]\w{0,30}>/g, "`$&`")
      .replaceAll(/<br ?\/?>/g, " "),
  );
}

/** Four or more words in quotation marks, right before a citation. Other quotation marks are everyday speech. */
const citedQuotation = /["“«„](?:[^\s"“”«»„]{1,40} ){3}[^"“”«»„]{1,500}["”»“](?=[.,]? ?`?[[【]P?\d)/;
const codeOrQuotation = new RegExp(`${code.source}|${citedQuotation.source}`, "g");

/** A cited quotation whose words aren't in `given` loses its quotation marks, and reads as the model's own words. */
export function withExactQuotations(markdown: string, given: string): string {
  return markdown.replaceAll(codeOrQuotation, (found) =>
    found.startsWith("`") || hasPhrase(given, found) ? found : found.slice(1, -1),
  );
}

/** Markdown readers disagree on where code ends, so links count there too. Only a call such as `f[0](a)` is allowed. */
const link = /(?<!\w\[\w{1,20})\]\(|\]\((?![\w, ]{0,40}\))|^[-\s>*+\d.)]{0,40}\[[^\]]{1,999}\]:/m;
const html =
  /[<‹]\/?\|?[a-z_]{2,20}\|?>|<[a-z]{1,20}[\s/][^<>]{0,200}\b(?:src|href|on[a-z]{3,20}) ?=|\[\d{1,9}\]/i;

/** Whether a text has a link, a picture, a tag or a citation. */
export function hasActiveMarkup(markdown: string): boolean {
  return link.test(markdown) || html.test(proseOf(markdown));
}

/** Whether a code block, a code span or a formula has begun and not ended. */
export function hasOpenLiteral(markdown: string): boolean {
  return /`|\$(?!\d)|\\[[(]|\\begin/.test(proseOf(markdown));
}
