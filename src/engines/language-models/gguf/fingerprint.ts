/** Tells model files apart without reading gigabytes. */
import { createHash } from "node:crypto";
import { open } from "node:fs/promises";

const samples = 64;
const sampleBytes = 4_096;

/** A hash of the sizes and of samples from all over the files, because fine-tuning only changes some layers. */
export async function fileFingerprint(paths: readonly string[]): Promise<string> {
  const hash = createHash("sha256");
  for (const path of paths) {
    await using file = await open(path);
    const { size } = await file.stat();
    hash.update(String(size));
    for (let sample = 0; sample < samples; sample++) {
      const position = Math.floor((size * sample) / samples);
      hash.update((await file.read(Buffer.alloc(sampleBytes), 0, sampleBytes, position)).buffer);
    }
  }
  return hash.digest("hex");
}
