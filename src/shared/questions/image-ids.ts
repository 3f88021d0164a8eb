/** Images are named by their content, so a text stays the same in every course that it's copied to. */

/** The id in `![description](image:ID)`. */
export const imageIdOf = (sha256: string): string => sha256.slice(0, 20);

/** The images that any text or shown hotspot in this JSON value names. */
export function imageIdsIn(value: unknown): string[] {
  return [...new Set(JSON.stringify(value ?? null).match(/(?<=\]\(image:|"imageId":")[0-9a-f]{20}\b/g))];
}

/** The image of a hotspot, or null if the text is anything but one image. */
export function imageIn(markdown: string): { imageId: string; alt: string } | null {
  const [, alt = "", imageId] = /^!\[(.*)\]\(image:([0-9a-f]{20})\)$/s.exec(markdown.trim()) ?? [];
  return imageId === undefined ? null : { imageId, alt };
}
