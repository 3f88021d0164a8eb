/** Unpacks ZIP files in the browser, and sets aside what a course can't take. Nothing is sent to the server. */
import type { FileEntry } from "@zip.js/zip.js/lib/zip-core-custom.js";
import { materialBytesMax, materialsMax } from "../../../../../src/shared/material-limits.ts";
import { hiddenPartOf, isJunk, type PickedFile } from "./picked-files.ts";
import type { Path } from "./propose-modules.ts";

/** The browser holds all that is unpacked until it's uploaded. */
export const unpackedBytesMax = 2 * 1024 ** 3;

export interface SkippedFile {
  readonly path: Path;
  readonly reason:
    | "hidden"
    | "empty"
    | "tooLarge"
    | "tooMany"
    | "unpacksTooLarge"
    | "locked"
    | "damaged"
    | "unsafe";
}

export interface Folder {
  readonly files: PickedFile[];
  readonly skipped: SkippedFile[];
}

interface ReadOptions {
  /** The browser's language. It's the best guess for names in a ZIP that aren't in UTF-8. */
  readonly language: string;
  readonly signal: AbortSignal;
  /** How much of the current ZIP is unpacked, from 0 to 100. */
  readonly onProgress?: (percent: number) => void;
}

/** A ZIP among other files is a handout, such as the code for a lab, and stays packed. */
export async function readFolder(picked: readonly PickedFile[], options: ReadOptions): Promise<Folder> {
  const areArchives = picked.every(({ path }) => path.length === 1 && /\.zip$/i.test(path[0] ?? ""));
  const { files, skipped } = areArchives ? await unpack(picked, options) : withoutHidden(picked);
  const folder: Folder = { files: [], skipped };
  if (files.length > materialsMax)
    return { files: [], skipped: [{ path: files[0]?.path.slice(0, 1) ?? [], reason: "tooMany" }] };
  for (const { path, file } of files) {
    if (file.size === 0) folder.skipped.push({ path, reason: "empty" });
    else if (file.size > materialBytesMax) folder.skipped.push({ path, reason: "tooLarge" });
    else folder.files.push({ path, file });
  }
  return folder;
}

/** A hidden folder is reported once, because it may have thousands of files. */
function withoutHidden<File extends { readonly path: Path }>(all: readonly File[]) {
  const hidden = new Map<string, SkippedFile>();
  const files = all.filter((file) => {
    const path = hiddenPartOf(file.path);
    if (path !== null) hidden.set(path.join("/"), { path, reason: "hidden" });
    return path === null;
  });
  return { files, skipped: [...hidden.values()] };
}

async function unpack(
  archives: readonly PickedFile[],
  { language, signal, onProgress }: ReadOptions,
): Promise<Folder> {
  const zip = await import("@zip.js/zip.js/lib/zip-core-custom.js");
  const { files, skipped }: Folder = { files: [], skipped: [] };
  const left = { files: materialsMax, bytes: unpackedBytesMax };
  for (const archive of archives) {
    const reader = new zip.ZipReader(new zip.BlobReader(archive.file), {
      useWebWorkers: false,
      checkCrc32: true,
      // Paths are checked below, so that one bad name doesn't cost the other files.
      filenameValidation: "tolerant",
      decodeText: (bytes, encoding) => (encoding === "cp437" ? legacyName(bytes, language) : undefined),
    });
    const listed = await listEntries(reader.getEntriesGenerator(), left).catch(() => "damaged" as const);
    if (typeof listed === "string") {
      skipped.push({ path: archive.path, reason: listed });
      continue;
    }
    const { files: entries, skipped: hidden } = withoutHidden(listed);
    skipped.push(...hidden);
    // If the ZIP has no single top folder, its own name is used as that folder.
    const isWrapped = entries.every(({ path }) => path.length > 1 && path[0] === entries[0]?.path[0]);
    const around = isWrapped ? [] : [archive.file.name.replace(/\.zip$/i, "")];
    for (const [at, { entry, path }] of entries.entries()) {
      signal.throwIfAborted();
      onProgress?.(Math.floor((at / entries.length) * 100));
      if (path.includes("..") || entry.symlink) skipped.push({ path, reason: "unsafe" });
      else if (entry.encrypted) skipped.push({ path, reason: "locked" });
      else
        try {
          // The library stops at the size that an entry declares, so a bomb can't lie about it.
          const blob = await entry.getData(new zip.BlobWriter(), { signal });
          const file = new File([blob], path.at(-1) ?? "", { lastModified: archive.file.lastModified });
          files.push({ path: [...around, ...path], file });
        } catch {
          skipped.push({ path, reason: "damaged" });
        }
    }
  }
  return { files, skipped };
}

/** Lists the files of an archive, if their number and size fit into `left`. Both are then subtracted from `left`. */
async function listEntries(
  all: AsyncIterable<FileEntry | { readonly directory: true }>,
  left: { files: number; bytes: number },
) {
  const entries: { readonly entry: FileEntry; readonly path: Path }[] = [];
  let [files, bytes] = [0, 0];
  for await (const entry of all) {
    if (entry.directory) continue;
    const path = entry.filename.split(/[/\\]/).filter((name) => name !== "" && name !== ".");
    if (path.length === 0 || path.some(isJunk)) continue;
    entries.push({ entry, path });
    if (hiddenPartOf(path) !== null) continue;
    bytes += entry.uncompressedSize;
    if (++files > left.files) return "tooMany";
    if (bytes > left.bytes) return "unpacksTooLarge";
  }
  left.files -= files;
  left.bytes -= bytes;
  return entries;
}

/** What Windows writes names in, by its language. For the others, the format's own code page 437 comes close. */
const legacyEncodings = [
  [/^zh-(TW|HK|Hant)/i, "big5"],
  [/^zh\b/, "gbk"],
  [/^ja\b/, "shift_jis"],
  [/^ko\b/, "euc-kr"],
  [/^(ru|uk|be|bg)\b/, "ibm866"],
] as const;

function legacyName(bytes: Uint8Array, language: string): string | undefined {
  const encoding = legacyEncodings.find(([pattern]) => pattern.test(language))?.[1];
  return encoding && new TextDecoder(encoding).decode(bytes);
}
