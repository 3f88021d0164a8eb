/**
 * The labels by which a strong model names things: `[M2:18]` is page 18 of the second material, `[S:1]` any other source,
 * and `[graded:1]` an open task. The colon keeps them apart from brackets in code and formulas.
 */

/** A label with the space before it. Models also write several in one, as in `[M2:18, M3:4]` or `[M2:18-20]`. */
export const labelPattern = / ?\[(?:M\d{1,4}|S|graded):\d[^\]\n]{0,60}\]/g;

/** The labels in a match of `labelPattern`, without brackets. A range gives its two ends. */
export function labelsIn(brackets: string): string[] {
  let prefix = "";
  const parts = brackets.matchAll(/(M\d+|S|graded):(\d+)|(?<=[,;–-] ?)(\d+)(?=[,;\]–-])/g);
  return Array.from(parts, ([, own, number, further]) => {
    prefix = own ?? prefix;
    return `${prefix}:${number ?? further}`;
  });
}

export const taskLabel = (at: number) => `graded:${at + 1}`;

/** In other people's text, a label could fake a source. */
export const withoutLabels = (text: string) => text.replaceAll(labelPattern, "");
