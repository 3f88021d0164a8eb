/** Decodes an imported file, in the encoding that its XML declaration names if it has one. */
import { isUtf8 } from "node:buffer";
import { decodeText } from "#shared/text/text-kinds.ts";
import { Unconvertible } from "./unconvertible.ts";

/** The text, and a note if its encoding is a guess. `formatsHint` says what to send instead of a binary file. */
export function decode(bytes: Buffer, formatsHint = "Export it again."): { text: string; doubt?: string } {
  const start = bytes.toString("latin1", 0, 200);
  const declared = /^\s*<\?xml[^>]*encoding\s*=\s*["'](?!utf)([\w-]+)/i.exec(start)?.[1];
  const withoutMark = /^([^\0]\0){3}/.test(start)
    ? "utf-16le"
    : /^(\0[^\0]){3}/.test(start)
      ? "utf-16be"
      : undefined;
  // Valid UTF-8 is never an accident, whatever the file declares.
  const encoding = withoutMark ?? (isUtf8(bytes) ? undefined : declared);
  let text: string;
  try {
    text =
      encoding === undefined
        ? decodeText(bytes)
        : new TextDecoder(encoding).decode(bytes).replaceAll(/\r\n?/g, "\n");
  } catch {
    throw new Unconvertible(`The encoding ${encoding} is unknown. Save the file as UTF-8.`);
  }
  if (text.includes("\0")) throw new Unconvertible(`This isn't a text file. ${formatsHint}`);
  // Readers use these noncharacters as placeholders.
  text = text.replaceAll(/[\uFDD0-\uFDEF]/g, "\uFFFD");
  if (encoding !== undefined || isUtf8(bytes) || /^(\xff\xfe|\xfe\xff)/.test(start)) return { text };
  return {
    text,
    doubt: "The file isn't in UTF-8, so it's read as Western European. Check the special characters.",
  };
}
