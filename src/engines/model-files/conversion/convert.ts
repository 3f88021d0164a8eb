/**
 * The reranker's publisher offers no GGUF file, and we don't send schools to a stranger's copy. So the download puts a
 * GGUF header before the publisher's weights. The result is always the same, and is checked like any other file.
 */
import { buffer, json } from "node:stream/consumers";
import type { ModelFile, ModelSource } from "../port.ts";
import { ggufHeader, paddingAfter } from "./gguf.ts";
import { metadataOf, tensorsOf } from "./xlm-roberta.ts";

/** What `readConverted` makes of this commit. Schools have stored the checksum, so its output must never change. */
export const multilingualReranker: ModelFile = {
  repository: "cross-encoder/mmarco-mMiniLMv2-L12-H384-v1",
  revision: "1427fd652930e4ba29e8149678df786c240d8825",
  fileName: "mmarco-mminilmv2-l12-f32.gguf",
  sha256: "aaf63377eabe7786785c7aaf029286eded7bfbd9da6ae8fc191f2aeb352e777d",
  bytes: 477_392_544,
};

/** Whether the file is made from other files of its repository. */
export function isConverted({ repository, fileName }: ModelSource): boolean {
  return repository === multilingualReranker.repository && fileName === multilingualReranker.fileName;
}

/** Reads a file of the repository from `offset` on. */
type Read = (fileName: string, offset: number) => AsyncIterable<Uint8Array>;
/** Bytes of our own, or a range of the weights file. */
type Piece = Buffer | { readonly start: number; length: number };

const weightsFile = "model.safetensors";
/** A safetensors file starts with the length of its header. */
const lengthBytes = 8;
const jsonBytesMax = 20e6;

/** The bytes of the GGUF file from `offset` on. Weights before that aren't downloaded again. */
export async function* readConverted(read: Read, offset: number): AsyncGenerator<Uint8Array, void> {
  let toSkip = offset;
  for (const piece of await piecesOf(read)) {
    if (toSkip < piece.length)
      yield* "start" in piece
        ? take(read(weightsFile, piece.start + toSkip), piece.length - toSkip)
        : [piece.subarray(toSkip)];
    toSkip = Math.max(0, toSkip - piece.length);
  }
}

async function piecesOf(read: Read): Promise<Piece[]> {
  const readJson = (fileName: string, offset = 0, bytes = jsonBytesMax) =>
    json(take(read(fileName, offset), Math.min(bytes, jsonBytesMax)));
  const headerBytes = (await buffer(take(read(weightsFile, 0), lengthBytes))).readUInt32LE();
  const tensors = tensorsOf(await readJson(weightsFile, lengthBytes, headerBytes));
  const metadata = metadataOf(await readJson("config.json"), await readJson("tokenizer.json"));
  const pieces: Piece[] = [ggufHeader(metadata, tensors)];
  for (const tensor of tensors) {
    const [start, length] = [lengthBytes + headerBytes + tensor.start, tensor.end - tensor.start];
    const last = pieces.at(-1);
    // Each range is one request.
    if (last && "start" in last && last.start + last.length === start) last.length += length;
    else pieces.push({ start, length });
    const padding = paddingAfter(length);
    if (padding.length > 0) pieces.push(padding);
  }
  return pieces;
}

async function* take(chunks: AsyncIterable<Uint8Array>, bytes: number): AsyncGenerator<Uint8Array, void> {
  let left = bytes;
  for await (const chunk of chunks) {
    yield chunk.subarray(0, left);
    left -= chunk.length;
    if (left <= 0) return;
  }
}
