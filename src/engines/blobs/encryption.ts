/** What all blob stores share about encryption. A blob keeps the name of its plain contents. */
import { Readable } from "node:stream";
import { CiphertextDamaged } from "#engines/encryption/file-header.ts";
import { fixedKeys, type Key, type Keys } from "#engines/encryption/keys.ts";
import { blobDamaged } from "./refusals.ts";

export interface BlobEncryption {
  readonly keys: Keys;
  /** The key for new files. Null to store them as they are, while a node may still run a version that can't decrypt. */
  currentKey(): Promise<Key | null>;
}

export const noEncryption: BlobEncryption = {
  keys: fixedKeys([]),
  currentKey: async () => null,
};

/** `bytes` as a stream that reports damage like any blob, and closes the `source` that they come from. */
export function streamOver(
  source: Readable,
  bytes: AsyncIterable<Uint8Array>,
  onDamage: () => void = () => {},
): Readable {
  async function* checked(): AsyncGenerator<Uint8Array> {
    try {
      yield* bytes;
    } catch (error) {
      throw asBlobError(error, onDamage);
    }
  }
  // Until the stream is read, it has no other error listener, so an error would end the process. The reader still gets the error.
  source.on("error", () => {});
  return Readable.from(checked(), { objectMode: false }).on("close", () => source.destroy());
}

/** Turns damage that decrypting has found into the error for a damaged blob. */
export function asBlobError(error: unknown, onDamage: () => void = () => {}): unknown {
  if (!(error instanceof CiphertextDamaged)) return error;
  onDamage();
  return blobDamaged();
}
