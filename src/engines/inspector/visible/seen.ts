/** What the readers of submitted files share: when text counts as hidden, and the form of their result. */
import { plainText } from "#base/plain-text.ts";
import { decodeText, languageOf } from "#base/text-kinds.ts";
import { type Block, rowText } from "../passages/blocks.ts";
import type { VisibleText } from "../port.ts";

export interface Seen {
  readonly kind: "seen";
  readonly visible: VisibleText;
}

/** In points. The smallest real print, in formulas and charts, has about 4. */
export const fontSizeMin = 3.25;
export const white = "ffffff";
export const charactersMax = 200_000;
const hiddenCharactersMax = 2_000;
/** Honest files have stray white characters and clipped cells. They are left out, but not worth a person's time. */
const hiddenCharactersMin = 8;
/** Fewer characters that we can't check are the label of a figure or a column. */
export const uncheckedCharactersMin = 20;
const unreadableMax = 20;

/** Gray `#c6c6c6` has this contrast on white. Yellow has 1.07. */
const contrastMin = 1.7;

/** Red, green and blue, from 0 to 255, of a color with six hexadecimal digits. */
export const channels = (color: string) =>
  [0, 2, 4].map((at) => Number.parseInt(color.slice(at, at + 2), 16));

/** Whether ink is too pale to read on its background, by the contrast ratio of WCAG 2. Hue doesn't help a reader. */
export function blendsIn(ink: string, background: string, opacity = 1): boolean {
  const behind = channels(background);
  const drawn = channels(ink).map((value, at) => opacity * value + (1 - opacity) * (behind[at] ?? 0));
  const both = [luminance(drawn) + 0.05, luminance(behind) + 0.05];
  return Math.max(...both) / Math.min(...both) < contrastMin;
}

function luminance(color: readonly number[]): number {
  const [red = 0, green = 0, blue = 0] = color
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

/** The opposite of `channels`. */
export const hexColor = (color: readonly number[]) =>
  color.map((value) => Math.min(255, Math.round(value)).toString(16).padStart(2, "0")).join("");

/** A result within the limits. */
export function seen(
  text: string,
  hidden: readonly string[],
  unreadable: readonly string[],
  { isUnchecked = false } = {},
): Seen {
  const storable = (all: string, length: number) =>
    all.replaceAll("\0", "").trim().slice(0, length).toWellFormed();
  const hiddenText = hidden.join(" ").replaceAll(/\s+/g, " ");
  const missing = unreadable.slice(0, unreadableMax);
  if (unreadable.length > unreadableMax) missing.push(`${unreadable.length - unreadableMax} more pages`);
  if (text.length > charactersMax) missing.push("the end");
  return {
    kind: "seen",
    visible: {
      text: storable(text, charactersMax),
      hiddenText:
        hiddenText.replaceAll(/\P{L}/gu, "").length < hiddenCharactersMin
          ? ""
          : storable(hiddenText, hiddenCharactersMax),
      isUnchecked,
      unreadable: missing,
    },
  };
}

const fenced = (language: string, code: string) => `\`\`\`${language}\n${code.trimEnd()}\n\`\`\``;

/** A text file, as if it had been typed. Its comments and invisible characters are found where typed text's are. */
export function seenInText(bytes: Uint8Array, type: string): Seen {
  const text = decodeText(bytes);
  if (text.includes("\0")) return seen("", [], ["all of it"]);
  const language = languageOf(type);
  return seen(language === null || text.trim() === "" ? text : fenced(language, text), [], []);
}

/** Plain paragraphs, and code between fences. */
export function textOfBlocks(blocks: Iterable<Block>): string {
  return Array.from(blocks, (block) => {
    if (block.kind === "heading") return block.title;
    if (block.kind === "code") return fenced(block.language, block.code);
    return block.kind === "row" ? rowText(block.head, block.cells) : plainText(block.markdown);
  }).join("\n\n");
}
