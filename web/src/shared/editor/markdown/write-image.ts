/** Images and addresses as Markdown. In its own file, so that short texts can use it without loading the editor. */

/** An image as Markdown. Brackets in its description become parentheses, because short texts have no escapes. */
export function writeImage(address: string, alt: string): string {
  const description = alt
    .replaceAll("[", "(")
    .replaceAll("]", ")")
    .replaceAll(/[\s\\`]+/g, " ");
  return `![${description.trim()}](${destination(address)})`;
}

/** The address of a link or image, as it goes between the parentheses. */
export function destination(address: string): string {
  const encoded = address.replaceAll(/[\s<>\\`]/g, encodeURIComponent);
  const isBalanced = !/[()]/.test(encoded.replaceAll(/\([^()]*\)/g, ""));
  return isBalanced ? encoded : `<${encoded}>`;
}
