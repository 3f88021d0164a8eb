/**
 * The rule for short texts: the options of a question, the things to match, and the names of an image's areas.
 *
 * A short text isn't Markdown. It appears as typed, with its spaces, line breaks and backslashes: `>=`, `*`, `- 5`,
 * `1.`, `2*3*4`, `__init__`, `<b>`, `\n`. Only these spans are formatted: code in backticks or a fence, a formula, one
 * of our images, and whole words between `*` or `**`. A backslash right before such a span shows it as typed.
 */
import { anyFormulaPattern, plainInlineText } from "./plain-text.ts";

export type ShortTextPart = {
  /** The part as it's written. */
  readonly source: string;
} & (
  | { readonly kind: "text" | "code" | "codeBlock"; readonly text: string }
  | { readonly kind: "formula"; readonly tex: string; readonly isBlock: boolean }
  | { readonly kind: "image"; readonly address: string; readonly alt: string }
  | { readonly kind: "strong" | "em"; readonly parts: readonly ShortTextPart[] }
);

const spanSource = [
  /(?<=^\\*)```[\w+#-]*\n(?<block>[\s\S]*?)\n```$/,
  /(?<!`)(?<ticks>`{1,2})(?!`)(?<code>.+?)(?<!`)\k<ticks>(?!`)/,
  /!\[(?<alt>(?:[^[\]\\]|\\.)*)\]\((?<address>image:[\w/-]+)\)/,
  new RegExp(`(?<formula>${anyFormulaPattern.source})`),
  /(?=\*)(?<=(?:^|[\s("“])\\*)(?<stars>\*{1,2})(?=[\p{L}\p{N}`$"“])(?<words>[^*\n]+)(?<=[\p{L}\p{M}\p{N}`$"”.!?:])\k<stars>(?=$|[\s)"”.,;:!?])/u,
]
  .map(({ source }) => source)
  .join("|");
const span = new RegExp(String.raw`(?<!\\)(?<backslashes>\\*)(?:${spanSource})`, "gmu");
const spanOrEscape = new RegExp(String.raw`${spanSource}|(?<escape>\\.)`, "gmu");

/** What to show for a short text, in order. */
export function parseShortText(text: string): ShortTextPart[] {
  const parts: ShortTextPart[] = [];
  let end = 0;
  const addText = (source: string) => source !== "" && parts.push({ kind: "text", source, text: source });
  for (const { 0: source, index, groups = {} } of text.matchAll(span)) {
    addText(text.slice(end, index));
    parts.push(parseSpan(source, groups));
    end = index + source.length;
  }
  addText(text.slice(end));
  return parts;
}

function parseSpan(source: string, groups: Partial<Record<string, string>>): ShortTextPart {
  const { backslashes, block, code, alt = "", address, stars, words = "" } = groups;
  if (backslashes !== "") return { kind: "text", source, text: source.slice(1) };
  if (block !== undefined) return { kind: "codeBlock", source, text: block };
  if (code !== undefined) return { kind: "code", source, text: code.trim() || code };
  if (address !== undefined) return { kind: "image", source, address, alt: plainInlineText(alt) };
  if (stars !== undefined)
    return { kind: stars === "*" ? "em" : "strong", source, parts: parseShortText(words) };
  const marks = /^\$[^$]/.test(source) ? 1 : 2;
  return { kind: "formula", source, tex: source.slice(marks, -marks), isBlock: /^(\$\$|\\\[)/.test(source) };
}

/** A short text for places without formatting. Formulas stay as they're written, and images become their description. */
export function plainShortText(text: string): string {
  const plain = (part: ShortTextPart): string => {
    if ("parts" in part) return part.parts.map(plain).join("");
    if (part.kind === "image") return part.alt;
    return "text" in part ? part.text : part.source;
  };
  return parseShortText(text).map(plain).join("");
}

/** The short text that shows exactly this text. Nearly always, that is the text itself. */
export function escapeShortText(text: string): string {
  return text.replace(span, "\\$&");
}

/** Keeps the place of a span. Unicode reserves it for a program's own use. */
const placeholder = "\ufdd9";

/** The short text that reads like this Markdown. It loses the addresses of links, and emphasis inside a word. */
export function markdownToShortText(markdown: string): string {
  const spans: string[] = [];
  const masked = markdown.replaceAll(placeholder, "").replace(spanOrEscape, (source, ...rest) => {
    const { escape: escaped, stars, words = "" }: Partial<Record<string, string>> = rest.at(-1);
    if (escaped !== undefined) return source;
    spans.push(stars === undefined ? source : stars + markdownToShortText(words) + stars);
    return placeholder;
  });
  return plainInlineText(masked.replaceAll("  \n", "\n"))
    .split(placeholder)
    .map((text, at) => escapeShortText(text) + (spans[at] ?? ""))
    .join("");
}
