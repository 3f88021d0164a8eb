/**
 * A classifier's examples are a text file named `….examples.txt`, so that anyone can add to them:
 *
 *     # A comment
 *     [label]
 *     One example per line
 *
 * Embedding a thousand examples takes ten seconds, and the first student shouldn't wait for that. So `npm run write`
 * saves the built-in model's vectors next to the file, as `….examples.vectors`.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { present } from "#base/assert.ts";
import { normalized } from "../embedder/port.ts";

export interface Example<Label extends string = string> {
  readonly label: Label;
  readonly text: string;
}

const keyBytes = 8;
/** The number of dimensions comes first. Then each example has its key, and one signed byte for each dimension. */
const headerBytes = 2;

/** The examples in a file, in its order. */
export function readExamples(path: string): Example[] {
  const examples: Example[] = [];
  let label: string | undefined;
  for (const line of readFileSync(path, "utf8").split(/\r?\n/)) {
    const heading = /^\[(\w+)\]$/.exec(line)?.[1];
    if (heading !== undefined) label = heading;
    else if (line.trim() !== "" && !line.startsWith("#"))
      examples.push({ label: present(label, `a label before the first example in ${path}`), text: line });
  }
  return examples;
}

/** Where the vectors for a file of examples are saved. */
export function vectorsPath(examplesPath: string): string {
  return examplesPath.replace(/\.txt$/, ".vectors");
}

/** Looks up what was saved for a file of examples. Finds nothing for other texts and other models. */
export function savedVectors(
  examplesPath: string,
  modelId: string,
): (text: string) => Float32Array | undefined {
  const saved = new Map<string, Int8Array>();
  const bytes = readIfThere(vectorsPath(examplesPath));
  const dimensions = bytes.length === 0 ? 0 : bytes.readUInt16LE();
  for (let at = headerBytes; at < bytes.length; at += keyBytes + dimensions) {
    const key = bytes.toString("hex", at, at + keyBytes);
    saved.set(key, new Int8Array(bytes.subarray(at + keyBytes, at + keyBytes + dimensions)));
  }
  return (text) => {
    const vector = saved.get(keyFor(modelId, text));
    return vector && normalized(Float32Array.from(vector));
  };
}

/** The contents of a file that `savedVectors` reads. */
export function encodeVectors(modelId: string, vectors: ReadonlyMap<string, Float32Array>): Buffer {
  const header = Buffer.alloc(headerBytes);
  header.writeUInt16LE(vectors.values().next().value?.length ?? 0);
  const records = [...vectors].flatMap(([text, vector]) => {
    const scale = 127 / Math.max(...vector.map(Math.abs));
    const rounded = Int8Array.from(vector, (value) => Math.round(value * scale));
    return [Buffer.from(keyFor(modelId, text), "hex"), Buffer.from(rounded.buffer)];
  });
  return Buffer.concat([header, ...records]);
}

function keyFor(modelId: string, text: string): string {
  return createHash("sha256").update(`${modelId}\n${text}`).digest().toString("hex", 0, keyBytes);
}

function readIfThere(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return Buffer.alloc(0);
    throw error;
  }
}
