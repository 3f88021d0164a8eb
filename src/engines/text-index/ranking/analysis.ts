/** What ranking needs to know about an entry. It's stored with the entry, so a search never reads the text. */

import { crc32 } from "node:zlib";
import { withoutHidden } from "#base/folding.ts";
import type { Language } from "#shared/languages.ts";
import type { IndexEntry } from "../port.ts";
import { stemsOf } from "./stems.ts";
import { quotedKeywords, searchTerms } from "./terms.ts";

export interface Analysis {
  /** 32 bits for each different term: its `termCode` plus how often it occurs. */
  readonly terms: Uint8Array;
  /** The number of terms. */
  readonly length: number;
  /** The number of words that are frequent in English and in no other language. */
  readonly english: number;
  /** How likely an entry of this sort answers a question, from 0 to 1. */
  readonly weight: number;
}

/** The highest count that is stored for a term, in the lowest four bits of its code. BM25 hardly tells higher counts apart. */
export const countMax = 15;

/** A term as a number. Fewer than one in a thousand share theirs with another term of a large course. */
export function termCode(term: string): number {
  return (crc32(term) & ~countMax) >>> 0;
}

/** The title and the headings above an entry, each once. */
export function contextOf({ title, heading }: Pick<IndexEntry, "title" | "heading">): string {
  return heading.includes(title) ? heading : [title, heading].filter((each) => each !== "").join(" › ");
}

export function analyze(entry: IndexEntry, language: Language): Analysis {
  const context = searchTerms(withoutHidden(contextOf(entry)));
  const body = searchTerms(withoutHidden(entry.body));
  // Titles and headings count twice.
  const terms = [...context, ...context, ...body, ...quotedKeywords(entry.markdown ?? "")];
  const stems = [contextOf(entry), contextOf(entry), entry.body].flatMap((text) =>
    language === "en" ? [] : stemsOf(withoutHidden(text), language),
  );
  const counts = Map.groupBy([...terms, ...stems], termCode);
  const packed = Uint32Array.from(counts, ([code, { length }]) => code + Math.min(length, countMax));
  return {
    terms: new Uint8Array(packed.buffer),
    length: terms.length,
    english: entry.body.match(/\b(?:the|and|that|with|this|you|from|which|if|it|what|not)\b/gi)?.length ?? 0,
    weight: weightOf(entry),
  };
}

/** How likely an entry answers a question. Lists of goals and summaries weigh less, because they name every topic and explain none. */
function weightOf({ heading, body }: IndexEntry): number {
  if (body === "") return 0;
  const last = heading.split(" › ").at(-1) ?? "";
  if (/^(?:learning (?:objectives|outcomes|goals)|objectives|(?:table of )?contents)$/i.test(last))
    return 0.3;
  return /\bsummary(?: ›|$)/i.test(heading) ? 0.8 : 1;
}
