/**
 * Joins blocks into passages: long enough to make sense alone, short enough for an embedding model. A passage never
 * crosses a heading or a page, so that its place is exact. A slide is one passage.
 */

import type { IndexEntry } from "#engines/text-index/port.ts";
import { isSlide, readPlace } from "#shared/place-address.ts";
import { plainText } from "#shared/text/plain-text.ts";
import { sentenceSeam } from "../../text-analysis/sentence-ends.ts";
import { type Block, rowText } from "./blocks.ts";

const wordsMin = 60;
const wordsMax = 220;
/** The most words in a slide's passage. No one could read more on one slide. */
const slideWordsMax = 2 * wordsMax;
/** About 60 words of a lecture. */
const speechSecondsMax = 20;
/** Text without spaces, such as Chinese, is measured by its characters. */
const charactersPerWordMax = 10;
/** Only longer code is split, between its lines. */
const codeCharactersMax = 4_000;
const titleCharactersMax = 200;
const titlesMax = 6;
export const passagesAtOnce = 64;
/** The rest of a longer file isn't read. */
const passagesMax = 20_000;

/** A block, or a part of a long one. */
interface Fragment {
  readonly place: string;
  readonly text: string;
  readonly markdown: string;
  readonly words: number;
  readonly isCode: boolean;
  /** For a row, the first two lines of its table. */
  readonly tableHead: string;
}

/** The passages of a file. A heading with nothing below it has an empty one, so that search finds it. */
export function* passagesOfBlocks(blocks: Iterable<Block>): Generator<IndexEntry> {
  let path: Extract<Block, { kind: "heading" }>[] = [];
  let fragments: Fragment[] = [];
  let words = 0;
  let isBare = false;
  function* takeDownTo(wordsLeft: number): Generator<IndexEntry> {
    while (words > wordsLeft) {
      const isWhole = isSlide(fragments[0]?.place ?? "") && words <= slideWordsMax;
      const taken = isWhole ? fragments : fragments.slice(0, nextLength(fragments, words));
      fragments = fragments.slice(taken.length);
      words -= wordsIn(taken);
      yield passageOf(taken, path);
    }
  }
  for (const block of blocks) {
    if (block.kind === "heading") {
      yield* takeDownTo(0);
      if (isBare && block.level <= (path.at(-1)?.level ?? 0)) yield passageOf([], path);
      const title = block.title.slice(0, titleCharactersMax);
      path = [
        ...path.filter(({ level }) => level < block.level).slice(0, titlesMax - 1),
        { ...block, title },
      ];
      isBare = title !== "";
      continue;
    }
    if (isTooFar(fragments[0]?.place ?? "", block.place)) yield* takeDownTo(0);
    for (const fragment of fragmentsOf(block)) {
      if (fragment.text.trim() === "") continue;
      isBare = false;
      fragments.push(fragment);
      words += fragment.words;
      yield* takeDownTo(2 * wordsMax);
    }
  }
  yield* takeDownTo(0);
  if (isBare) yield passageOf([], path);
}

/** Whether a passage that starts at `start` must end before `place`, because its citations open at its start. */
function isTooFar(start: string, place: string): boolean {
  if (place.startsWith("page=")) return place !== start;
  const secondOf = (time: string) => readPlace(time)?.number ?? 0;
  return place.startsWith("time=") && secondOf(place) - secondOf(start) >= speechSecondsMax;
}

/** Hands over the passages a few at a time, while `take` returns true. Returns whether it got all of them. */
export async function deliverPassages(
  blocks: Iterable<Block>,
  take: (passages: readonly IndexEntry[]) => Promise<boolean>,
): Promise<boolean> {
  let some: IndexEntry[] = [];
  let count = 0;
  for (const passage of passagesOfBlocks(blocks)) {
    if (++count > passagesMax) break;
    if (some.push(passage) < passagesAtOnce) continue;
    if (!(await take(some))) return false;
    some = [];
  }
  return (await take(some)) && count <= passagesMax;
}

/** How many fragments the next passage gets. Passages have about the same size, so that the last is no scrap. */
function nextLength(fragments: readonly Fragment[], words: number): number {
  const aim = words / Math.ceil(words / wordsMax);
  let taken = 0;
  for (const [at, fragment] of fragments.entries()) {
    // Code stays with the text that introduces it.
    const isIntroduced = fragment.isCode && fragments[at - 1]?.isCode === false;
    const isFull = taken + fragment.words > wordsMax && !(isIntroduced && taken < wordsMin);
    if (at > 0 && (isFull || (taken + fragment.words / 2 > aim && taken >= wordsMin && !isIntroduced)))
      return at;
    taken += fragment.words;
  }
  return fragments.length;
}

function passageOf(
  fragments: readonly Fragment[],
  path: readonly { title: string; place: string }[],
): IndexEntry {
  let body = "";
  let markdown = "";
  for (const [at, fragment] of fragments.entries()) {
    const isNextRow = fragment.tableHead !== "" && fragment.tableHead === fragments[at - 1]?.tableHead;
    const gap = at === 0 ? "" : isNextRow ? "\n" : "\n\n";
    body += gap + fragment.text;
    markdown += gap + (isNextRow ? "" : fragment.tableHead) + fragment.markdown;
  }
  const heading = [...new Set(path.map(({ title }) => title))].filter((title) => title !== "").join(" › ");
  return { place: (fragments[0] ?? path.at(-1))?.place ?? "", title: "", heading, body, markdown };
}

function fragmentsOf(block: Exclude<Block, { kind: "heading" }>): Fragment[] {
  const { place } = block;
  const fragment = (text: string, markdown: string, tableHead = ""): Fragment => {
    return { place, text, markdown, tableHead, words: sizeOf(markdown, text), isCode: block.kind === "code" };
  };
  if (block.kind === "code")
    return split(
      withoutIndent(block.code),
      [/(?<=\n\n)/, /(?<=\n)/],
      (code) => code.length / codeCharactersMax,
    ).map((code) => fragment(code.trimEnd(), fenced(code.trimEnd(), block.language)));
  if (block.kind === "text") {
    const seams = [/(?<=\n)(?=[-*+] |\d{1,9}[.)] )/, sentenceSeam, /(?<=\s)/];
    return split(block.markdown, seams, (text) => sizeOf(text) / wordsMax).map((part) =>
      fragment(plainText(part).trim(), part.trimEnd()),
    );
  }
  const { head, cells } = block;
  const columns = head.length < cells.length ? cells : head;
  const line = (of: readonly string[]) =>
    `| ${columns.map((_, at) => (of[at] ?? "").replaceAll("|", "\\|")).join(" | ")} |`;
  const row = fragment(
    rowText(head, cells),
    line(cells),
    `${line(head)}\n|${"---|".repeat(columns.length)}\n`,
  );
  return row.words <= wordsMax ? [row] : fragmentsOf({ kind: "text", place, markdown: cells.join("; ") });
}

/** Splits a text at the coarsest seams that make it fit. `shareOf` is 1 for a part that is full. */
function split(text: string, seams: readonly RegExp[], shareOf: (text: string) => number): string[] {
  const whole = shareOf(text);
  if (whole <= 1) return [text];
  const [seam, ...finer] = seams;
  if (seam === undefined) return text.match(/[\s\S]{1,1000}/gu) ?? [];
  const aim = whole / Math.ceil(whole);
  const parts: string[] = [];
  let filled = 1;
  for (const unit of text.split(seam).flatMap((each) => split(each, finer, shareOf))) {
    const share = shareOf(unit);
    const fits = filled < aim && filled + share <= 1;
    parts.push((fits ? parts.pop() : "") + unit);
    filled = (fits ? filled : 0) + share;
  }
  return parts;
}

const wordsIn = (fragments: readonly Fragment[]) => fragments.reduce((sum, { words }) => sum + words, 0);

function sizeOf(markdown: string, text = markdown): number {
  const characters = Math.max(markdown.length, text.length);
  return Math.max(text.match(/\S+/g)?.length ?? 0, Math.floor(characters / charactersPerWordMax), 1);
}

function withoutIndent(code: string): string {
  const lines = code.split("\n");
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0);
  const shared = indents.reduce((least, indent) => Math.min(least, indent), code.length);
  return lines.map((line) => line.slice(shared)).join("\n");
}

function fenced(code: string, language: string): string {
  const fence = "`".repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence}${language}\n${code}\n${fence}`;
}
