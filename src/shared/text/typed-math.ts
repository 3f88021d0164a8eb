/** Prepares typed mathematics for its parser. The server and the preview both use it, so students see what is graded. */

/** Null if it's empty, or would keep the parser busy: each bar could open or close an absolute value. */
export function mathSource(typed: string): string | null {
  const source = typed
    .trim()
    .replace(/^\$+|\$+$/g, "")
    .replaceAll(/\\(?:left|right)\|/g, (bar) => (bar.includes("left") ? "\\left\\lvert " : "\\right\\rvert "))
    // The parser skips spaces, so "3 1/2" would be 31/2.
    .replaceAll(/(?<![\d.^_/])(\d+) +(\d+)\/(\d+)/g, "($1+$2/$3)")
    // It would take "x2" for an index.
    .replaceAll(/(?<![\\a-zA-Z])([a-zA-Z])(?=\d)/g, "$1*")
    .replaceAll(/(?<!\\)%/g, "\\%");
  // "0,5" is a number. A list needs a space after its commas, or brackets.
  const isDecimal = /^-?\d+,\d+$/.test(source);
  if (source === "" || source.split("|").length > 9) return null;
  if (/^-?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/.test(source)) return source.replaceAll(",", "");
  return isDecimal ? source.replace(",", ".") : source;
}
