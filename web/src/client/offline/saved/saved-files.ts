/** The files that this device keeps. They are stored by their hash, because their links expire within minutes. */

import { cacheNames, savedFilesPath } from "../../../app/service-worker/storage.ts";
import { offline, problemOf } from "../../client.ts";
import { atNode } from "../../nodes.ts";
import { isOwnerHere } from "../device.ts";

/** A file in the answer to a read. */
export interface LinkedFile {
  url: string;
  readonly sha256: string;
  readonly bytes: number;
  readonly mediaType: string;
}

/** A larger file is only saved with its module, so that looking at one page of a book doesn't download all of it. */
const openedBytesMax = 10_000_000;
/** Downloads for opened files take turns, to leave the connection to the page. */
let downloads: Promise<void> = Promise.resolve();

/** The files anywhere in an answer. */
export function fileLinksIn(output: unknown): LinkedFile[] {
  if (typeof output !== "object" || output === null) return [];
  if ("url" in output && "sha256" in output) return [output as LinkedFile];
  return Object.values(output).flatMap(fileLinksIn);
}

/** Rejects if the school can't be reached or refuses, or if the device is full. */
export async function saveFile({ url, sha256 }: LinkedFile, signal?: AbortSignal): Promise<void> {
  if (!isOwnerHere() || (await hasFile(sha256))) return;
  const cutOff = (error: unknown) => {
    throw error instanceof TypeError || (error as Error).name === "NetworkError" ? offline() : error;
  };
  const response = await fetch(atNode(url), { signal: signal ?? null }).catch(cutOff);
  if (!response.ok) throw await problemOf(response);
  // A file that is cut off isn't stored at all.
  if (isOwnerHere())
    await (await caches.open(cacheNames.files)).put(savedFilesPath + sha256, response).catch(cutOff);
}

/** Saves the small files of something that people have opened. A failure only means that they aren't there offline. */
export function saveOpenedFiles(output: unknown): void {
  for (const file of fileLinksIn(output))
    if (file.bytes <= openedBytesMax) downloads = downloads.then(() => saveFile(file)).catch(() => {});
}

/** Points the links in a saved answer to the copies on this device. */
export async function linkToSavedFiles(output: unknown): Promise<void> {
  for (const file of fileLinksIn(output))
    if (await hasFile(file.sha256)) file.url = savedFilesPath + file.sha256;
}

export async function removeFiles(hashes: readonly string[]): Promise<void> {
  for (const sha256 of hashes) await (await caches.open(cacheNames.files)).delete(savedFilesPath + sha256);
}

/** All saved files, the newest first. */
export async function listSavedFiles(): Promise<{ readonly sha256: string; readonly bytes: number }[]> {
  const cache = await caches.open(cacheNames.files);
  const found = [];
  for (const { url } of (await cache.keys()).toReversed()) {
    const saved = await cache.match(url, { ignoreVary: true });
    found.push({ sha256: url.slice(url.lastIndexOf("/") + 1), bytes: (await saved?.blob())?.size ?? 0 });
  }
  return found;
}

export async function hasFile(sha256: string): Promise<boolean> {
  const options = { cacheName: cacheNames.files, ignoreVary: true };
  return (await caches.match(savedFilesPath + sha256, options)) !== undefined;
}
