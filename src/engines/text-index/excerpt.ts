/**
 * Cuts an excerpt from a text with marked hits. FTS5 has a function for this, but its time grows with the square of the
 * hits, and a text can consist of one word.
 */
import { formulaPattern } from "#shared/text/plain-text.ts";
import type { Marked } from "./port.ts";
import { readable, wordBreak } from "./words.ts";

export const excerptCharactersMax = 240;
/** How much to show before the first hit. */
const charactersBefore = 60;
/** How far to look for the end of a word. */
const wordCharactersMax = 30;
export const [hitBegin, hitEnd] = ["\u0002", "\u0003"];

interface Hit {
  readonly from: number;
  readonly to: number;
}

/** The part with the most different words, or the beginning if there are no hits. */
export function excerptOf(marked: string): Marked {
  const { text, hits } = partsOf(marked);
  const first = startAt(text, Math.max(0, bestOf(text, hits) - charactersBefore));
  const last =
    text.length - first <= excerptCharactersMax ? text.length : endAt(text, first + excerptCharactersMax);
  const [start, end] = [formulaAround(text, first)?.from ?? first, formulaAround(text, last)?.to ?? last];
  const segments: { text: string; isHit: boolean }[] = [{ text: start > 0 ? "…" : "", isHit: false }];
  let at = start;
  for (const { from, to } of hits) {
    if (from < start || to > end) continue;
    segments.push({ text: text.slice(at, from), isHit: false }, { text: text.slice(from, to), isHit: true });
    at = to;
  }
  segments.push({ text: `${text.slice(at, end)}${end < text.length ? "…" : ""}`, isHit: false });
  return segments.map((each) => ({ ...each, text: readable(each.text) })).filter((each) => each.text !== "");
}

function partsOf(marked: string): { readonly text: string; readonly hits: readonly Hit[] } {
  const [first = "", ...others] = marked.split(hitBegin);
  let text = first;
  const hits = others.map((part) => {
    const [hit = "", rest = ""] = part.split(hitEnd);
    const from = text.length;
    text += hit + rest;
    return { from, to: from + hit.length };
  });
  return { text, hits };
}

/** Where the excerpt with the most different words has its first hit. */
function bestOf(text: string, hits: readonly Hit[]): number {
  const words = hits.map(({ from, to }) => text.slice(from, to).toLowerCase());
  const counts = new Map<string, number>();
  let best = { from: 0, words: 0 };
  let next = 0;
  for (const [index, { from }] of hits.entries()) {
    for (
      ;
      next < hits.length && (hits[next]?.to ?? 0) <= from + excerptCharactersMax - charactersBefore;
      next++
    )
      counts.set(words[next] ?? "", (counts.get(words[next] ?? "") ?? 0) + 1);
    const word = words[index] ?? "";
    const left = (counts.get(word) ?? 0) - 1;
    // If the first of several words follows again, a later beginning shows them closer together.
    if (counts.size > best.words && (counts.size === 1 || left === 0)) best = { from, words: counts.size };
    if (left > 0) counts.set(word, left);
    else counts.delete(word);
  }
  return best.from;
}

/** Half a formula can't be drawn, so an excerpt grows to have all of it, unless it's longer than an excerpt itself. */
function formulaAround(text: string, at: number): Hit | undefined {
  for (const { 0: formula, index: from } of text.matchAll(new RegExp(formulaPattern, "g"))) {
    const to = from + formula.length;
    if (to > at) return from < at && formula.length <= excerptCharactersMax ? { from, to } : undefined;
  }
  return undefined;
}

/** The next beginning of a word. */
function startAt(text: string, at: number): number {
  if (at === 0) return 0;
  const gap = text.slice(at, at + wordCharactersMax).search(wordGap);
  return gap < 0 ? at : at + gap + 1;
}

/** The last end of a word. */
function endAt(text: string, at: number): number {
  for (let end = at; end > at - wordCharactersMax; end--) if (wordGap.test(text[end] ?? "")) return end;
  return at;
}

const wordGap = new RegExp(`[\\s${wordBreak}]`, "u");
