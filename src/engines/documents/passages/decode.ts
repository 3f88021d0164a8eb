import { type DecodedText, decodeWithDetector } from "#shared/text/text-encoding.ts";

/** The text of a file in any encoding. */
export function decodeFile(bytes: Uint8Array): Promise<DecodedText> {
  return decodeWithDetector(bytes, async () => (await import("chardet")).analyse);
}
