/** Splits a passage into the parts that a quotation is made of. No cut goes through code, a formula or a link. */
import { LRUCache } from "lru-cache";
import { markdownBlocks } from "#shared/text/markdown-blocks.ts";
import { withoutLayoutMarks } from "#shared/text/markdown-file.ts";
import { formulaPattern, plainText } from "#shared/text/plain-text.ts";
import { searchTerms } from "../text-index/ranking/terms.ts";
import { sentenceEndsIn } from "./sentence-ends.ts";

export interface Part {
  /** A `figure` is a picture, a formula or a code span on its own line. */
  readonly kind: "sentence" | "item" | "row" | "code" | "figure";
  /** The same for the sentences of a paragraph, the items of a list and the rows of a table. */
  readonly block: number;
  readonly markdown: string;
  /** For a row, the first two lines of its table. */
  readonly head: string;
  readonly text: string;
  readonly terms: readonly string[];
}

const listMark = /^ {0,8}(?:[-*+•]|\d{1,3}[.)]) /;
const literal = new RegExp(`\`[^\`]{1,400}\`|${formulaPattern.source}`, "g");
const unbreakable = /!?\[[^[\]]{0,300}\]\([^()]{0,500}\)|\*\*[^*]{1,200}\*\*|\([^()]{0,200}[^().]\)/g;
/** Text without periods, such as captions, is cut between words. */
const sentenceCharactersMax = 700;

/** Caches the parts of passages, because a class asks about the same passages again and again. */
const cache = new LRUCache<string, readonly Part[]>({
  maxSize: 300_000,
  sizeCalculation: (_, markdown) => markdown.length + 1,
  memoMethod: split,
});

/** The parts of a passage, in order, without headings. */
export function partsOf(markdown: string): readonly Part[] {
  return cache.memo(markdown);
}

function split(passage: string): Part[] {
  const parts: Part[] = [];
  let block = 0;
  const add = (kind: Part["kind"], markdown: string, head = "") => {
    const text = plainText(kind === "item" ? markdown.replace(listMark, "") : markdown).trim();
    const last = parts.at(-1);
    const isSameList = kind === "item" && last?.kind === "item";
    parts.push({
      kind,
      block: isSameList ? last.block : block,
      markdown,
      head,
      text,
      terms: searchTerms(text),
    });
  };
  for (const { kind, source } of markdownBlocks(passage)) {
    block++;
    const lines = source.split("\n");
    if (kind === "code") add("code", source);
    if (kind === "table") for (const row of lines.slice(2)) add("row", row, lines.slice(0, 2).join("\n"));
    if (kind !== "text") continue;
    // Converters often leave a whole list on one line.
    const text = withoutLayoutMarks(source)
      .replaceAll(/^> ?/gm, "")
      .replaceAll(/(?<=[.:]) {2,9}(?=- )/g, "\n");
    // As in CommonMark, only a bullet or a 1 starts a list in the middle of a paragraph.
    const hasList = listMark.test(text) || /^ {0,8}(?:[-*+•]|1[.)]) /m.test(text);
    for (const run of hasList ? text.split(new RegExp(`\n(?=${listMark.source})`, "m")) : [text]) {
      block++;
      if (/^(?:\$\$|!\[)/.test(run) && /[$)]$/.test(run.trimEnd())) add("figure", run);
      else if (/^`[^`]+`$/.test(run.trim())) add("figure", run);
      else if (listMark.test(run)) add("item", run.trim());
      else for (const sentence of sentencesOf(run)) add("sentence", sentence);
    }
  }
  return parts;
}

function sentencesOf(paragraph: string): string[] {
  const line = paragraph.replaceAll(/\s+/g, " ");
  const hide = (found: string) => "X".repeat(found.length);
  const hidden = line.replace(literal, hide).replace(unbreakable, hide);
  const sentences: string[] = [];
  let from = 0;
  for (const to of sentenceEndsIn(hidden)) {
    while (from < to) {
      const space =
        to - from > sentenceCharactersMax ? hidden.indexOf(" ", from + sentenceCharactersMax / 2) : -1;
      const end = space < 0 ? to : Math.min(space, to);
      sentences.push(line.slice(from, end).trim());
      from = end;
    }
  }
  return sentences.filter((sentence) => sentence !== "");
}

/** Parts grouped by their paragraph, list or table. */
export const blocksOf = (parts: readonly Part[]) => [...Map.groupBy(parts, ({ block }) => block).values()];

/** The last of the headings above a passage. */
export const ownHeading = (heading: string): string => heading.split(" › ").at(-1) ?? "";

/** Parts as one block quote. */
export function blockQuote(parts: readonly Part[]): string {
  return markdownOf(parts).replaceAll(/^/gm, "> ").replaceAll(/^> $/gm, ">");
}

/** Parts as one text. */
export function markdownOf(parts: readonly Part[]): string {
  const fragments = parts.map(({ kind, block, head, markdown }, at) => {
    const shown = kind === "code" ? markdown : withoutCitationMarks(markdown);
    if (parts[at - 1]?.block === block) return (kind === "sentence" ? " " : "\n") + shown;
    return `\n\n${head === "" ? "" : `${head}\n`}${shown}`;
  });
  return fragments.join("").trim();
}

/** A material's own footnote `[2]` must not look like one of our citations. */
function withoutCitationMarks(markdown: string): string {
  return markdown.replace(
    new RegExp(`${literal.source}|\\[(\\d{1,2})\\](?!\\()`, "g"),
    (found, number?: string) => (number === undefined ? found : `\\[${number}\\]`),
  );
}
