/** Splits long entries, which gives better excerpts and ranking, and keeps every search short. */
import type { IndexEntry } from "./port.ts";

const chunkCharactersMax = 6_000;

/** An entry as one or several with shorter texts. They end at the end of a line or between words if possible. */
export function inChunks(entry: IndexEntry): IndexEntry[] {
  const found: string[] = [];
  let rest = entry.body.trim();
  while (rest.length > chunkCharactersMax) {
    const head = rest.slice(0, chunkCharactersMax);
    const end = Math.max(head.lastIndexOf("\n"), head.lastIndexOf(" "));
    const cut = end > chunkCharactersMax / 2 ? end : chunkCharactersMax;
    found.push(rest.slice(0, cut).trim());
    rest = rest.slice(cut).trim();
  }
  if (rest !== "" || found.length === 0) found.push(rest);
  // Markdown can't be cut at the same places.
  const { markdown: _whole, ...plain } = entry;
  return found.map((body) => ({ ...(found.length === 1 ? entry : plain), body }));
}
