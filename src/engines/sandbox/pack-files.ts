/** Turns what someone has uploaded into a tar archive of regular files. Nothing of it is written to this machine's disk. */
import { buffer } from "node:stream/consumers";
import { pack } from "tar-stream";
import yauzl from "yauzl";
import { namedEntries } from "../zip-entries.ts";

export interface NamedFile {
  readonly path: string;
  readonly content: Buffer;
}

/** What is wrong with some files, for the person who sent them. */
export class UnusableFiles extends Error {
  override readonly name = "UnusableFiles";
}

const filesMax = 5_000;
const [pathLengthMax, depthMax] = [500, 30];
/** In the upper half of an entry's attributes (APPNOTE 4.4.15). */
const [typeBits, regularFile] = [0o170000, 0o100000];

/** The files in a ZIP archive. `filesBefore` came with it, and count toward the limit. Throws `UnusableFiles`. */
export async function unzip(archive: Buffer, bytesMax: number, filesBefore = 0): Promise<NamedFile[]> {
  const files: NamedFile[] = [];
  let bytes = 0;
  try {
    const zip = await yauzl.fromBufferPromise(archive, { lazyEntries: true });
    if (filesBefore + zip.entryCount > filesMax)
      throw new UnusableFiles(`The archive has more than ${filesMax} files.`);
    for await (const entry of namedEntries(zip)) {
      const path = entry.fileName.slice(0, pathLengthMax + 1);
      if (path.endsWith("/") || path.startsWith("__MACOSX/")) continue;
      if (![0, regularFile].includes((entry.externalFileAttributes >>> 16) & typeBits))
        throw new UnusableFiles(`${path} is a link. Put the file itself into the archive.`);
      // yauzl refuses an entry that is larger than it says.
      bytes += entry.uncompressedSize;
      if (bytes > bytesMax)
        throw new UnusableFiles(
          `The archive has more than ${Math.floor(bytesMax / 1e6)} MB when it's unpacked.`,
        );
      files.push({ path, content: await buffer(await zip.openReadStreamPromise(entry)) });
    }
  } catch (cause) {
    if (cause instanceof UnusableFiles) throw cause;
    throw new UnusableFiles("The archive is damaged, has a password, or has a path that leads outside it.", {
      cause,
    });
  }
  return files;
}

/** Removes the one folder that holds all files, if there is one. */
export function withoutTopFolder(files: readonly NamedFile[]): readonly NamedFile[] {
  const folder = /^[^/]+\//.exec(files[0]?.path ?? "")?.[0] ?? "";
  return files.every(({ path }) => path.startsWith(folder))
    ? files.map((file) => ({ ...file, path: file.path.slice(folder.length) }))
    : files;
}

/** Of two files with one path, the later one counts. The same files always give the same bytes. Throws `UnusableFiles`. */
export function packFiles(files: readonly NamedFile[]): Promise<Buffer> {
  const byPath = new Map(files.map(({ path, content }) => [path, content]));
  const tar = pack();
  for (const [name, content] of byPath) {
    if (name.length > pathLengthMax) throw new UnusableFiles("A file's path is too long.");
    const parts = name.split("/");
    const isMisplaced =
      parts.length > depthMax || parts.some((_, at) => at > 0 && byPath.has(parts.slice(0, at).join("/")));
    if (
      isMisplaced ||
      parts.some(
        (part) => ["", ".", ".."].includes(part) || part.includes("\0") || Buffer.byteLength(part) > 255,
      )
    )
      throw new UnusableFiles(`A file can't have the path ${name.slice(0, 100)}.`);
    tar.entry({ name, mode: 0o755, mtime: new Date(Date.UTC(2020, 0)) }, content);
  }
  tar.finalize();
  return buffer(tar);
}
