/** Finds the lines of a note that only quotes its code. */
import type { Notebook } from "./notebook.ts";

/** `entry` is the place of the file in its ZIP file, or 0. */
export interface Lines {
  readonly entry: number;
  readonly first: number;
  readonly last: number;
}

export interface SearchedFile {
  /** Null for a loose file. */
  readonly entry: number | null;
  readonly text: string;
  readonly notebook: Notebook | null;
}

interface Quoting {
  readonly kind: string;
  readonly offset: number | null;
  readonly quote: string;
}

/** A file, or a part of a notebook. It starts on `line`, and only code goes on over the following ones. */
interface Piece {
  readonly entry: number | null;
  readonly text: string;
  readonly line: number;
  readonly isCode: boolean;
}

interface Match {
  readonly piece: Piece;
  readonly at: number;
}

/** A shorter start of a quote would match by chance. */
const startLengthMin = 8;

function piecesOf({ entry, text, notebook }: SearchedFile): Piece[] {
  if (notebook === null) return [{ entry, text, line: 1, isCode: true }];
  return notebook.parts.flatMap(({ kind, content, line }) =>
    kind === "image" ? [] : { entry, text: content, line, isCode: kind === "code" },
  );
}

/**
 * The file and lines with the quote. A wrong line would mislead, so `lines` is null unless we're sure. The file is then the
 * first one with the quote, or the first of all.
 */
export function findQuote(
  files: readonly SearchedFile[],
  note: Quoting,
): { readonly entry: number | null; readonly lines: Lines | null } {
  const pieces = files.flatMap(piecesOf);
  const matches = matchesOf(pieces, note.quote);
  const [file] = files;
  const [piece] = pieces;
  // An offset counts in one text, so it says nothing in a ZIP file or a notebook.
  const offset = file?.entry === null && file.notebook === null ? note.offset : null;
  const match =
    offset !== null && piece !== undefined
      ? (nearest(matches, offset) ?? { piece, at: offset })
      : matches.length === 1
        ? matches[0]
        : undefined;
  const entry = (match ?? matches[0])?.piece.entry ?? file?.entry ?? null;
  return { entry, lines: match === undefined ? null : linesOf(match, note) };
}

const nearest = (matches: readonly Match[], offset: number) =>
  matches.toSorted((one, other) => Math.abs(one.at - offset) - Math.abs(other.at - offset))[0];

/** A quote can go on past the end of its file or cell. */
function matchesOf(pieces: readonly Piece[], quote: string): Match[] {
  if (quote === "") return [];
  const start = quote.slice(0, startLengthMin);
  const matches: Match[] = [];
  for (const piece of pieces)
    for (let at = piece.text.indexOf(start); at >= 0; at = piece.text.indexOf(start, at + 1))
      if (quote.startsWith(piece.text.slice(at, at + quote.length))) matches.push({ piece, at });
  return matches;
}

function linesOf({ piece: { entry, text, line, isCode }, at }: Match, { kind, quote }: Quoting): Lines {
  const lineAt = (place: number) => line + (isCode ? text.slice(0, place).split(/\r\n?|\n/).length - 1 : 0);
  // Only a highlight is about all that it quotes. The others quote what follows their place.
  const end = Math.min(at + (kind === "highlight" ? quote.trimEnd().length : 0), text.trimEnd().length);
  return { entry: entry ?? 0, first: lineAt(at), last: lineAt(Math.max(at, end)) };
}
