/**
 * A hyphen at the end of a line may split a word ("photo-synthesis") or belong to it ("x-ray"). We have no dictionary for
 * every language, so the rest of the document decides.
 */

/** Joins the lines of a paragraph. */
export type JoinLines = (lines: readonly string[]) => string;

const word = /[\p{L}\p{M}]+(?:[-‐][\p{L}\p{M}]+)*/gu;
/** The marks of bold type can come between the parts. */
const lineBreak =
  /(?<![\p{L}\p{M}\p{N}‐-])([\p{L}\p{M}\p{N}‐-]*[\p{L}\p{M}\p{N}])[-‐](?:\*\*\n\*\*|\n)(?=([\p{L}\p{M}\p{N}‐-]+)( \S+)?)/gu;
/** In a document with fewer words than this, it proves nothing that a word occurs only once. */
const wordsMin = 1_000;

/** "And" and "or" in languages that write "pre- and post-war". */
const conjunctions = new Set(
  ["en", "de", "nl", "sv", "da", "fi", "hu"].flatMap((language) =>
    (["conjunction", "disjunction"] as const).map((type) =>
      new Intl.ListFormat(language, { type }).format(["1", "2"]).slice(1, -1).trim(),
    ),
  ),
);

/** `document` has all the lines of a file. */
export function lineJoiner(document: readonly string[]): JoinLines {
  const text = document.join("\n").toLowerCase();
  const words = text.replace(/(?<!\S)\S+[-‐\u00ad]\n\S+/g, " ").match(word) ?? [];
  const known = new Set(words.map((each) => each.replaceAll("‐", "-")));
  const breaks = [...text.matchAll(lineBreak)];
  const splitWords = breaks.filter(([, start, end]) => known.has(`${start}${end}`)).length;
  // Word processors split no words unless they are told to.
  const splitsWords = words.length < wordsMin || splitWords > breaks.length / 10;

  function seam(start: string, end: string, next: string): "" | "-" | "- " {
    const [first, second] = [start.toLowerCase(), end.toLowerCase()];
    if (/\d$/.test(start) || /^\d/.test(end) || known.has(`${first}-${second}`)) return "-";
    if (known.has(first + second)) return "";
    if (conjunctions.has(end) && next !== "" && (known.has(end) || /[-‐]/.test(next))) return "- ";
    const changesCase = /\p{Lu}{2}$/u.test(start) !== /^\p{Lu}/u.test(end);
    const isCompound =
      /[-‐]/.test(start + end) ||
      start.length === 1 ||
      (first.length > 3 && known.has(first) && known.has(second));
    // Hebrew and Arabic words are never split.
    return changesCase || isCompound || !splitsWords || /[\u0590-\u08ff]/.test(start) ? "-" : "";
  }

  return (lines) =>
    lines
      .join("\n")
      .replace(lineBreak, (_, start: string, end: string, next = "") => start + seam(start, end, next))
      .replace(/\u00ad\n|(?<=[\u3000-\u9fff\uff00-\uffef])\n(?=[\u3000-\u9fff\uff00-\uffef])/g, "")
      // In the middle of a line, it was drawn, so it's a hyphen.
      .replaceAll("\u00ad", "-")
      .replace(/\s+/g, " ");
}
