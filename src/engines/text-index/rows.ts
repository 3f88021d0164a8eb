/** Turns entries into rows of the index and back. */
import { hash } from "node:crypto";
import type { SQLOutputValue } from "node:sqlite";
import type { IndexEntry, IndexHit } from "./port.ts";
import { contextOf } from "./ranking/analysis.ts";
import { prepared } from "./words.ts";

export type Row = Readonly<Record<string, SQLOutputValue>>;

/** The part of a source that comes from its file. */
export const filePart = "file";

/**
 * The columns `title`, `heading`, `body` and `written`. The first three are prepared for searching (`x²` is `x2`).
 * `written` has what it takes to get the original back for a quotation.
 */
export function textColumns({ title, heading, body, markdown = body }: IndexEntry): string[] {
  const texts = Object.entries({ title, heading, body });
  const stored = texts.map(([, text]) => prepared(text));
  const changed = Object.fromEntries(texts.filter(([, text], at) => text !== stored[at]));
  return [...stored, JSON.stringify(markdown === body ? changed : { ...changed, markdown })];
}

/** An entry as it was given. */
export function writtenEntry({ place, title, heading, body, written }: Row): IndexEntry {
  const stored = { place: String(place), title: String(title), heading: String(heading), body: String(body) };
  return { ...stored, ...(JSON.parse(String(written)) as Partial<IndexEntry>) };
}

export function hitOf(row: Row): IndexHit {
  return {
    entryId: Number(row.id),
    kind: String(row.kind),
    sourceId: String(row.source_id),
    part: String(row.part),
    place: String(row.place),
    sha256: String(row.sha256),
  };
}

/** The text that an entry's vector is made from. */
export function embeddedText(entry: IndexEntry): string {
  return `${contextOf(entry)}\n${entry.body}`.trim();
}

/** Entries with the same key share one vector. */
export function textKeyOf(entry: IndexEntry): string {
  return hash("sha256", embeddedText(entry), "base64url").slice(0, 22);
}
