/** Looks for words in every byte of every file in a folder, in every form that they may have there. */
import fs from "node:fs";
import { join, relative } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { nameIn } from "#engines/encryption/file-header.ts";
import { decryptFile } from "#engines/encryption/files.ts";
import type { Keys } from "#engines/encryption/keys.ts";

export interface Found {
  readonly files: number;
  readonly bytes: number;
  /** The files that contain one of the words, and how often. */
  readonly places: ReadonlyMap<string, number>;
}

/** Searches `folder`, including the names of files and what is compressed in the log archive. */
export function searchFolder(folder: string, words: readonly string[]): Found {
  const forms = [...new Set(words.flatMap(formsOf))];
  const places = new Map<string, number>();
  let files = 0;
  let bytes = 0;
  for (const entry of fs.readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    const name = relative(folder, path);
    let count = forms.filter((form) => Buffer.from(entry.name).includes(form)).length;
    if (entry.isFile()) {
      const content = path.endsWith(".gz") ? gunzipSync(fs.readFileSync(path)) : fs.readFileSync(path);
      files++;
      bytes += content.length;
      for (const form of forms) count += countOf(content, form);
    }
    if (count > 0) places.set(name, count);
  }
  return { files, bytes, places };
}

/** The same, but it also looks into every encrypted file. Otherwise one that was left behind would pass as erased. */
export async function searchDecrypted(folder: string, words: readonly string[], keys: Keys): Promise<Found> {
  const found = searchFolder(folder, words);
  const forms = [...new Set(words.flatMap(formsOf))];
  const places = new Map(found.places);
  for (const entry of fs.readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    const stored = entry.isFile() ? fs.readFileSync(path) : Buffer.alloc(0);
    const name = nameIn(stored);
    if (name === null) continue;
    const content = await buffer(decryptFile(Readable.from([stored]), name, keys));
    const count = forms.reduce((sum, form) => sum + countOf(content, form), 0);
    if (count > 0) places.set(relative(folder, path), count);
  }
  return { ...found, places };
}

/** As UTF-8, escaped in JSON (once and twice), folded for search, and as the hexadecimal key that sorts names. */
function formsOf(word: string): string[] {
  const json = JSON.stringify(word).slice(1, -1);
  const folded = word.normalize("NFKD").replaceAll(/\p{M}/gu, "").toLowerCase();
  return [word, json, JSON.stringify(json).slice(1, -1), folded, Buffer.from(folded).toString("hex")];
}

export function countOf(content: Buffer, form: string): number {
  const wanted = Buffer.from(form);
  let count = 0;
  for (let at = content.indexOf(wanted); at !== -1; at = content.indexOf(wanted, at + 1)) count++;
  return count;
}
