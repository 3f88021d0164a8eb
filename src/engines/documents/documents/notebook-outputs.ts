/** A notebook can have hundreds of megabytes of output. It's dropped while the file streams by, before any parsing. */
import { TooMuchInside } from "./parts.ts";

/** Enough for a large plot. */
const cellOutputBytesMax = 2 * 1024 ** 2;
const outputBytesMax = 16 * 1024 ** 2;
const keptBytesMax = 40 * 1024 ** 2;
const [quote, backslash] = [0x22, 0x5c];
const opens = (byte: number) => byte === 0x5b || byte === 0x7b;
const closes = (byte: number) => byte === 0x5d || byte === 0x7d;
const outputsKey = /(?<!\\)"outputs"\s*:\s*$/;
const keyBytesMax = 32;

/** The JSON of a notebook, with `null` in place of each list of outputs that is too long. */
export async function withoutLongOutputs(file: AsyncIterable<Buffer> | Iterable<Buffer>): Promise<Buffer> {
  const kept: Buffer[] = [];
  let outputs: { readonly depth: number; readonly chunks: Buffer[]; bytes: number } | null = null;
  let [depth, keptBytes, room] = [0, 0, outputBytesMax];
  let [isInString, isEscaped] = [false, false];
  let before: Buffer = Buffer.alloc(0);

  function take(chunk: Buffer): void {
    if (outputs === null) {
      kept.push(Buffer.from(chunk));
      keptBytes += chunk.length;
      if (keptBytes > keptBytesMax) throw new TooMuchInside("it contains more than a page can show");
    } else {
      outputs.bytes += chunk.length;
      if (outputs.bytes <= cellOutputBytesMax) outputs.chunks.push(Buffer.from(chunk));
    }
  }

  for await (const chunk of file) {
    const textBefore = (end: number) =>
      Buffer.concat([before, chunk.subarray(Math.max(0, end - keyBytesMax), end)]).subarray(-keyBytesMax);
    let from = 0;
    for (let at = 0; at < chunk.length; at++) {
      const byte = chunk[at] ?? 0;
      if (isInString) {
        isInString = isEscaped || byte !== quote;
        isEscaped = !isEscaped && byte === backslash;
      } else if (byte === quote) isInString = true;
      else if (opens(byte)) {
        depth++;
        if (outputs !== null || !outputsKey.test(textBefore(at).toString("latin1"))) continue;
        take(chunk.subarray(from, at));
        [from, outputs] = [at, { depth, chunks: [], bytes: 0 }];
      } else if (closes(byte) && depth-- === outputs?.depth) {
        take(chunk.subarray(from, at + 1));
        const fits = outputs.bytes <= Math.min(cellOutputBytesMax, Math.max(room, 100));
        const replacement = fits ? Buffer.concat(outputs.chunks) : Buffer.from("null");
        room -= replacement.length;
        [from, outputs] = [at + 1, null];
        take(replacement);
      }
    }
    take(chunk.subarray(from));
    before = textBefore(chunk.length);
  }
  return Buffer.concat(kept);
}
