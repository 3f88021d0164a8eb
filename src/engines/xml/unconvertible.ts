/** How readers of imported files say what is wrong with one. */

/** A file or a part of it that can't be converted. The message is for the person who imports it. */
export class Unconvertible extends Error {
  override readonly name = "Unconvertible";
}

/** The start of a text, on one line. */
export function excerpt(text: string, lengthMax = 60): string {
  const line = text.replaceAll(/[\s\p{Cc}]+/gu, " ").trim();
  return (line.length > lengthMax ? `${line.slice(0, lengthMax - 1)}…` : line).toWellFormed();
}
