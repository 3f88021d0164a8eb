/**
 * Finds the media type of a file from its bytes alone, because the name and type that a sender claims prove nothing. It
 * reads only the beginning, except for text, which must be text to the end.
 */
import type { PortFile } from "./file-port.ts";

/** If the bytes reveal nothing. */
const unknownMediaType = "application/octet-stream";

const headBytesMax = 256 * 1024;
const chunkBytes = 1024 * 1024;

/** The media type of the first `bytes` bytes of `file`. */
export async function mediaTypeOf(file: Pick<PortFile, "read">, bytes: number): Promise<string> {
  const head = new Uint8Array(Math.min(bytes, headBytesMax));
  await file.read(head, 0);
  const { fileTypeFromBuffer } = await import("file-type");
  const known = await fileTypeFromBuffer(head);
  if (known !== undefined) return known.mime;
  if (bytes === 0 || !(await isText(file, bytes))) return unknownMediaType;
  return textTypeOf(new TextDecoder().decode(head));
}

/** How many bytes from the start of a file `isRecording` needs. */
export const recordingHeadBytes = 64 * 1024;

/** Whether a file that begins like this is audio or video. */
export async function isRecording(head: Uint8Array): Promise<boolean> {
  const { fileTypeFromBuffer } = await import("file-type");
  return /^(audio|video)\//.test(
    (await fileTypeFromBuffer(head.subarray(0, recordingHeadBytes)))?.mime ?? "",
  );
}

/** Whether all of it is UTF-8 without control characters that never occur in text. */
async function isText(file: Pick<PortFile, "read">, bytes: number): Promise<boolean> {
  const decoder = new TextDecoder("utf-8", { fatal: true });
  const buffer = new Uint8Array(Math.min(bytes, chunkBytes));
  for (let position = 0; position < bytes;) {
    const count = await file.read(buffer.subarray(0, Math.min(chunkBytes, bytes - position)), position);
    if (count === 0) return false;
    const chunk = buffer.subarray(0, count);
    if (chunk.some(isNoTextByte)) return false;
    position += count;
    try {
      decoder.decode(chunk, { stream: position < bytes });
    } catch (error) {
      if (error instanceof TypeError) return false;
      throw error;
    }
  }
  return true;
}

/** Control characters except tab, line feed, form feed, carriage return and escape (for colored transcripts). */
function isNoTextByte(byte: number): boolean {
  return (
    byte === 0x7f ||
    (byte < 0x20 && byte !== 0x09 && byte !== 0x0a && byte !== 0x0c && byte !== 0x0d && byte !== 0x1b)
  );
}

/** The kind of text. Types that a browser would run are named, so that they can be refused. */
function textTypeOf(text: string): string {
  const start = afterComments(text.replace(/^\uFEFF/, ""))
    .slice(0, 1_000)
    .toLowerCase();
  if (/^<(!doctype html|html|head|body|script|iframe)\b/.test(start)) return "text/html";
  if (/^(<!doctype svg\b[^>]*>\s*)?<svg\b/.test(start)) return "image/svg+xml";
  return looksLikeMarkdown(text) ? "text/markdown" : "text/plain";
}

/** The text without the spaces and HTML comments at its beginning. */
function afterComments(text: string): string {
  let rest = text.trimStart();
  while (rest.startsWith("<!--")) {
    const end = rest.indexOf("-->", "<!--".length);
    if (end < 0) return "";
    rest = rest.slice(end + "-->".length).trimStart();
  }
  return rest;
}

/**
 * Two different signs of Markdown, or a heading followed by prose. A single sign may be a comment or a shell prompt.
 */
function looksLikeMarkdown(text: string): boolean {
  const marks = [
    /^#{1,6} \S/m,
    /^(```|~~~)/m,
    /\[[^[\]\n]+\]\([^()\s]+/,
    /^(?:[-*+] \S.*\n){2}/m,
    /\*\*[^*\n]+\*\*/,
    /^> \S/m,
    /^\|?[ :]*-{3,}[ :]*\|/m,
  ].filter((mark) => mark.test(text)).length;
  return marks >= 2 || /^\uFEFF?# [^\n]+\r?\n\r?\n[A-Za-z\u00C0-\uFFFF]/.test(text);
}
