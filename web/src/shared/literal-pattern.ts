/** The source of a regular expression that matches exactly `text`. Older browsers lack `RegExp.escape`. */
export function literalPattern(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, "\\$&");
}
