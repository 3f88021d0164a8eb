/** Markdown from other programs, rewritten for our pages and passages, where every line ending counts. */
import { type MarkdownBlock, markdownBlocks } from "./markdown-blocks.ts";
import { formulaPattern, withoutComments } from "./plain-text.ts";

/** Pandoc's and kramdown's: `{-}`, `{#id}`, `{.class}`, `{key=value}`. A set such as `{.5, 1}` isn't one. */
const attributes = String.raw`\{:? ?(?:-(?=[ }])|[#.][a-zA-Z]|[a-z-]{2,30}=)[^{}]{0,200}\}`;
const layoutMarks = new RegExp(
  [
    // A fence of Pandoc or MyST. Its title stays.
    /^[ \t]{0,12}:{3,40} ?(?:\{(?:[^{}\n]{0,200}title="(?<title>[^"\n]{1,200})")?.{0,600}\}|[\w-]{1,40})? ?:{0,40}/
      .source,
    // kramdown's end of a block, which stands between the entries of a definition list.
    /^\^$/.source,
    // Commands for TeX or another output format.
    /^ {0,12}\\[a-z]{3,20}$|`[^`\n]{1,200}`\{=\w{1,9}\}/.source,
    `(?<literal>\`[^\`]{1,2000}\`|${formulaPattern.source})`,
    String.raw`\[(?<span>(?:[^[\]]|\[[^[\]]{0,300}\]){0,1000})\]${attributes}`,
    `(?<=[)\\]\`])${attributes}|(?:^| )${attributes}$`,
  ].join("|"),
  "gm",
);

/** HTML's own elements, so that `vector<int>` stays. Without `sup` and `sub`, or 10² would become 102. */
const elements =
  "a|b|i|u|p|em|br|hr|div|img|span|font|h[1-6]|[uod]l|li|d[dt]|t[rdh]|table|thead|tbody|center|small|strong|figure|figcaption|details|summary|section|aside|iframe|video|audio|source|blockquote|kbd|code|mark";
/** What a site's generator or the browser would have acted on: Liquid, Hugo and HTML. The text between tags stays. */
const tags = new RegExp(
  [
    `(\`[^\`]{1,2000}\`|${formulaPattern.source})`,
    /\{%[^%]{0,1000}%\}|\{\{[<% ][^{}]{0,1000}\}\}|<(?:script|style)\b[^<]{0,5000}<[^<]{0,9}>/.source,
    `</?(?:${elements})(?:\\s+[\\w-]{1,40}=[^<>]{0,1000}|\\s?/?)>`,
  ].join("|"),
  "g",
);

const listItem = /^\s*(?:[-*+•]|\(?(?:\d{1,9}|[a-z]|[ivx]{2,4})\)|\d{1,9}\.|[a-z]\.(?! \w\.))[ \t]/;
/** Rules, rows, definitions, pictures and the like, which have a line to themselves. */
const ownLine =
  /^\s*(?:$|[-=_*+][-=_*+:| ]*$|#{1,6} |\||\$\$|\\[[\]]$|!\[.*\)$|\[[^\]]+\]: |<\/?[a-z][^<>]*>$)/;
const unspaced = /^[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\uff00-\uffef]{2}$/u;

/** The settings at the top of a file, with the lines around them. Empty if it has none. */
export const frontMatterOf = (file: string): string =>
  /^---\n\w[\w-]*:[\s\S]{0,4000}?\n(?:---|\.\.\.)(?:\n|$)/.exec(file)?.[0] ?? "";

/** The title that a file's front matter gives it. */
export const declaredTitleOf = (file: string): string | undefined =>
  /^---\n(?:.*\n){0,20}?title: ["']?(.+?)["']?$/m.exec(file)?.[1];

/** The text as its author's own tools show it: without comments, tags and marks for layout, and a single line ending is a space. */
export function shownMarkdown(file: string): string {
  const frontMatter = frontMatterOf(file);
  let isInList = false;
  function shown({ kind, source }: MarkdownBlock): string {
    if (/^ {0,1}\S/.test(source)) isInList = source.split("\n").some((line) => listItem.test(line));
    const isIndented = (isInList ? /^(?: {8}|\t\t)(?! *(?:[-*+] |:::))/ : /^(?: {4}|\t)(?!:::)/).test(source);
    if (kind === "code" || isIndented || /^>[> ]*(?:```|~~~)/m.test(source)) return source;
    const text = withoutLayoutMarks(
      source.replace(tags, (tag, literal) => literal ?? (/^<(?:br|.?t[dh])/.test(tag) ? " " : "")),
    );
    return kind === "text" ? unwrapped(text) : text;
  }
  const blocks = Array.from(markdownBlocks(withoutComments(file.slice(frontMatter.length))), shown);
  return [frontMatter, ...blocks].filter((block) => block.trim() !== "").join("\n\n");
}

/** Without the fences, attributes and commands that readers of the finished text never see. `text` has no block of code. */
export function withoutLayoutMarks(text: string): string {
  return text.replace(layoutMarks, (_mark, title?: string, literal?: string, span?: string) =>
    title === undefined ? (literal ?? (span ? withoutLayoutMarks(span) : "")) : `**${title}**\n`,
  );
}

function unwrapped(block: string): string {
  let above = { depth: 0, text: "" };
  let isInFormula = false;
  const fragments = block.split("\n").map((line) => {
    const [quote = ""] = /^(?: {0,8}> ?)*/.exec(line) ?? [];
    const [depth, text] = [quote.split(">").length, line.slice(quote.length)];
    const isBroken = isInFormula || ownLine.test(above.text) || /(?: {2}|\\)$/.test(above.text);
    // A year at the start of a line begins no list.
    const isNew = depth > above.depth || ownLine.test(text) || (listItem.test(text) && !/^\d{4}/.test(text));
    const needsSpace =
      !above.text.endsWith(" ") && !unspaced.test(above.text.slice(-1) + text.trimStart().charAt(0));
    if (text.split("$$").length % 2 === 0) isInFormula = !isInFormula;
    above = { depth, text };
    return isBroken || isNew ? `\n${line}` : (needsSpace ? " " : "") + text.trimStart();
  });
  return fragments.join("").replace(/^\n+/, "").trimEnd();
}
