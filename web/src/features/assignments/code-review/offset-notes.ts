/**
 * Finds the lines of notes from 0.4. Those point by offset into the text that its page showed: a file, all small files of
 * a ZIP one after the other, or a notebook's JSON and then its cells. So what is joined here must never change.
 */
import { type Notebook, parseJson } from "./notebook.ts";

/** `entry` is the place of the file in its ZIP file, or 0. */
export interface Lines {
  readonly entry: number;
  readonly first: number;
  readonly last: number;
}

export interface OffsetNote {
  readonly kind: string;
  readonly offset: number | null;
  readonly quote: string;
}

export type FindLines = (note: OffsetNote) => Lines;

/** A part of the text that 0.4 showed. It starts on `line`, and only code goes on over the following ones. */
interface Piece {
  readonly text: string;
  readonly entry: number;
  readonly line: number;
  readonly isCode: boolean;
}

/** For a loose file. */
export function linesInText(text: string): FindLines {
  return linesIn([{ text, entry: 0, line: 1, isCode: true }]);
}

/** For a loose notebook, whose JSON is `source`. */
export function linesInNotebook(source: string, { parts }: Notebook): FindLines {
  const pieces = parts
    .filter(({ kind }) => kind !== "image")
    .map(({ kind, content, line }) => ({ text: content, entry: 0, line, isCode: kind === "code" }));
  const find = linesIn(pieces);
  const length = pieces.reduce((sum, { text }) => sum + text.length, 0);
  return (note) => {
    const offset = note.offset ?? 0;
    if (offset >= source.length) return find({ ...note, offset: offset - source.length });
    // In the JSON, each line of a cell is a string on a line of its own.
    const [line = ""] = source.slice(source.lastIndexOf("\n", offset) + 1).split("\n", 1);
    const value = parseJson(line.replace(/,\s*$/, ""));
    const quote = typeof value === "string" ? value.trim() : note.quote;
    return find({ kind: "comment", quote, offset: Math.round((offset / source.length) * length) });
  };
}

const [fileBytesMax, textBytesMax, filesMax] = [200_000, 1_000_000, 200];

/** For a ZIP file. It's read with the same library as in 0.4, because others decode some names to another length. */
export async function linesInArchive(archive: Uint8Array): Promise<FindLines> {
  const { unzipSync } = await import("fflate");
  const places = new Map<string, number>();
  let [place, count, bytes] = [0, 0, 0];
  const entries = unzipSync(archive, {
    filter({ name, size, originalSize }) {
      places.set(name, place++);
      if (/(^|\/)(\.|__MACOSX\/|node_modules\/)|\/$/.test(name)) return false;
      const larger = Math.max(size, originalSize);
      const fits = ++count <= filesMax && larger <= fileBytesMax && bytes + larger <= textBytesMax;
      if (fits) bytes += larger;
      return fits;
    },
  });
  const files = Object.entries(entries).filter(([, content]) => !content.includes(0));
  const top = /^[^/]+\//.exec(files[0]?.[0] ?? "")?.[0] ?? "";
  const skipped = files.every(([path]) => path.startsWith(top)) ? top.length : 0;
  return linesIn(
    files.flatMap(([path, content]) => {
      const start = { entry: places.get(path) ?? 0, line: 1 };
      return [
        { ...start, text: path.slice(skipped), isCode: false },
        { ...start, text: new TextDecoder().decode(content), isCode: true },
      ];
    }),
  );
}

function linesIn(pieces: readonly Piece[]): FindLines {
  const whole = pieces.map(({ text }) => text).join("");
  return ({ kind, offset, quote }) => {
    let from = Math.min(relocate(whole, quote, offset ?? 0), whole.length - 1);
    for (const { text, entry, line, isCode } of pieces) {
      if (from < text.length) {
        const lineAt = (at: number) => line + (isCode ? text.slice(0, at).split(/\r\n?|\n/).length - 1 : 0);
        // Only a highlight is about all that it quotes. The others quote what follows their place.
        const to = Math.min(
          from + (kind === "highlight" ? quote.trimEnd().length : 0),
          text.trimEnd().length,
        );
        return { entry, first: lineAt(from), last: lineAt(Math.max(from, to)) };
      }
      from -= text.length;
    }
    return { entry: 0, first: 1, last: 1 };
  };
}

/** The nearest place with as much of the quote as can be found. A notebook's prose was shown without its Markdown. */
function relocate(text: string, quote: string, offset: number): number {
  for (let start = quote; start !== ""; start = start.length < 8 ? "" : start.slice(0, start.length / 2)) {
    const [nearest] = [text.lastIndexOf(start, offset), text.indexOf(start, offset)]
      .filter((at) => at >= 0)
      .sort((one, other) => Math.abs(one - offset) - Math.abs(other - offset));
    if (nearest !== undefined) return nearest;
  }
  return offset;
}
