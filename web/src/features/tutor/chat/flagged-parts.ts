import type { ShownTurn } from "./shown-turns.ts";

/** Splits an explanation around its flagged paragraphs, so that each is marked in its place. One that isn't found comes last. */
export function partsOf({ explanation, flags }: Pick<ShownTurn["answer"], "explanation" | "flags">) {
  const parts = [{ markdown: explanation, isFlagged: false }];
  for (const { claim } of flags) {
    const flagged = { markdown: claim.trim(), isFlagged: true };
    // Only whole lines count, because another paragraph can have the same sentence in it.
    const startIn = (markdown: string) => `\n${markdown}\n`.indexOf(`\n${flagged.markdown}\n`);
    const part = parts.find(({ markdown, isFlagged }) => !isFlagged && startIn(markdown) >= 0);
    if (part === undefined) {
      parts.push(flagged);
      continue;
    }
    const start = startIn(part.markdown);
    const before = { ...part, markdown: part.markdown.slice(0, start) };
    const after = { ...part, markdown: part.markdown.slice(start + flagged.markdown.length) };
    parts.splice(parts.indexOf(part), 1, before, flagged, after);
  }
  return parts.filter(({ markdown }) => markdown.trim() !== "").map((part, key) => ({ ...part, key }));
}
