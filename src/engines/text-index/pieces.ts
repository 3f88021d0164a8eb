/** Splits long entries, which gives better excerpts and ranking, and keeps every search short. */
import type { IndexEntry } from "./port.ts";

const pieceCharactersMax = 6_000;

/** An entry as one or several with shorter texts. They end at the end of a line or between words if possible. */
export function inPieces(entry: IndexEntry): IndexEntry[] {
  const found: string[] = [];
  let rest = entry.body.trim();
  while (rest.length > pieceCharactersMax) {
    const head = rest.slice(0, pieceCharactersMax);
    const end = Math.max(head.lastIndexOf("\n"), head.lastIndexOf(" "));
    const cut = end > pieceCharactersMax / 2 ? end : pieceCharactersMax;
    found.push(rest.slice(0, cut).trim());
    rest = rest.slice(cut).trim();
  }
  if (rest !== "" || found.length === 0) found.push(rest);
  // Markdown can't be cut at the same places.
  const { markdown: _whole, ...plain } = entry;
  return found.map((body) => ({ ...(found.length === 1 ? entry : plain), body }));
}
