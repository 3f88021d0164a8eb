/** Lists the files of an attempt, whether they came loose or in a ZIP file. A file is only unpacked when it's opened. */
import { useQuery } from "@tanstack/react-query";
import { CallError } from "../../../client/client.ts";
import { bytesOf, type FetchBytes } from "../../../shared/files/file-bytes.ts";
import { kindOf } from "../../../shared/files/file-kind.ts";
import { text } from "../../../ui/text.ts";
import { idOfTarget, type Paper, type Target, urlOfFile } from "../annotations/annotation.ts";
import { earlierVersions, pathHider, type ShownPath, shownPaths } from "./file-paths.ts";
import "./messages.ts";

export interface AttemptFile extends ShownPath {
  readonly key: string;
  /** What was submitted: the file itself, or the ZIP file that it's in. */
  readonly paper: Paper;
  /** Its place in the ZIP file. Null for a loose file. */
  readonly entry: number | null;
  readonly bytes: number;
  readonly checksum: string;
  /** A loose file can be read up to a limit. One in a ZIP file is always read whole. */
  read(bytesMax?: number): Promise<Uint8Array<ArrayBuffer>>;
}

export type FileChange = "added" | "changed" | "removed";

/** A larger ZIP file mostly holds packages, so only its list and the files that are opened are downloaded. */
const wholeArchiveBytesMax = 5_000_000;
/** Larger files count as changed unless their checksums say otherwise. */
const comparedBytesMax = 2_000_000;
/** Submitted files never change, but a grader opens hundreds, so they don't stay in memory for long. */
export const neverChanges = { staleTime: "static", gcTime: 60_000, structuralSharing: false } as const;

/** The files of the papers of one attempt. Waits while `papers` is undefined. */
export function useAttemptFiles(target: Target, papers: readonly Paper[] | undefined, hidesNames: boolean) {
  return useQuery({
    ...neverChanges,
    queryKey: ["attempt files", idOfTarget(target), papers, hidesNames],
    enabled: papers !== undefined,
    queryFn: () => listFiles(target, papers ?? [], hidesNames),
  });
}

const isArchive = (paper: Paper) => "file" in paper && kindOf(paper.file) === "archive";

async function listFiles(target: Target, papers: readonly Paper[], hidesNames: boolean) {
  const hide = pathHider((kind, number) =>
    text(kind === "file" ? "code.hiddenFile" : "code.hiddenFolder", { number }),
  );
  const files: AttemptFile[][] = [];
  for (const paper of papers) {
    const loose = looseFile(target, paper);
    const packed = isArchive(paper) ? await packedFiles(loose, fetcherOf(target, paper)) : [];
    const folder = papers.filter(isArchive).length > 1 ? `${loose.path}/` : "";
    const shown = (path: string) => folder + (hidesNames ? hide(path) : path);
    // The server has already renamed loose files. Own files are numbered first, so that they start at 1.
    const renamed = packed
      .toSorted((one, other) => Number(one.leftOutWith !== null) - Number(other.leftOutWith !== null))
      .map((file) => ({
        ...file,
        path: shown(file.path),
        leftOutWith: file.leftOutWith && shown(file.leftOutWith),
      }));
    files.push(packed.length === 0 ? [loose] : renamed);
  }
  return files.flat();
}

function fetcherOf(target: Target, paper: Paper): FetchBytes {
  if ("text" in paper) return () => new Blob([paper.text]).arrayBuffer();
  return bytesOf(() => urlOfFile(target, paper.attempt, paper.place));
}

function looseFile(target: Target, paper: Paper): AttemptFile {
  const [place, path, bytes] =
    "text" in paper
      ? [0, text("notes.text"), paper.text.length]
      : [paper.place, paper.file.fileName, paper.file.bytes];
  const fetchBytes = fetcherOf(target, paper);
  return {
    ...{ path, paper, bytes, entry: null, leftOutWith: null, checksum: paper.sha256 },
    key: `${paper.attempt} ${place}`,
    read: async (end = bytes) => new Uint8Array(await fetchBytes(end < bytes ? { begin: 0, end } : null)),
  };
}

/** Empty if the ZIP file is damaged. It's then listed as one file. */
async function packedFiles(archive: AttemptFile, fetchBytes: FetchBytes): Promise<AttemptFile[]> {
  const zip = await import("@zip.js/zip.js/lib/zip-core-custom.js");
  class RangeReader extends zip.Reader<null> {
    override size = archive.bytes;
    override async readUint8Array(begin: number, length: number) {
      const end = Math.min(begin + length, archive.bytes);
      return new Uint8Array(end > begin ? await fetchBytes({ begin, end }) : new ArrayBuffer(0));
    }
  }
  const source =
    archive.bytes > wholeArchiveBytesMax
      ? new RangeReader(null)
      : new zip.Uint8ArrayReader(await archive.read());
  const reader = new zip.ZipReader(source, { useWebWorkers: false, filenameValidation: "tolerant" });
  const entries = await reader.getEntries().catch((error: unknown) => {
    if (error instanceof CallError) throw error;
    return [];
  });
  const files = entries.flatMap((file, entry) =>
    file.directory || /[\\/]$/.test(file.filename) ? [] : { file, entry },
  );
  const paths = shownPaths(files.map(({ file }) => file.filename));
  return files.map(({ file, entry }, at) => ({
    ...archive,
    ...paths[at],
    entry,
    key: `${archive.key} ${entry}`,
    bytes: file.uncompressedSize,
    checksum: String(file.crc32),
    // The library stops at the size that an entry declares, so a bomb can't lie about it.
    read: async () => new Uint8Array(await file.arrayBuffer()),
  }));
}

export interface Comparison {
  /** The files that only the earlier attempt has. */
  readonly removed: readonly AttemptFile[];
  /** By the key of a file. One that is the same has no change. */
  readonly changes: ReadonlyMap<string, FileChange>;
  readonly earlier: ReadonlyMap<string, AttemptFile>;
}

/** Which files are new, changed or gone. */
export async function compareFiles(
  files: readonly AttemptFile[],
  earlierFiles: readonly AttemptFile[],
): Promise<Comparison> {
  const isOwn = ({ leftOutWith }: AttemptFile) => leftOutWith === null;
  const pairs = earlierVersions(files.filter(isOwn), earlierFiles.filter(isOwn));
  const kept = new Set(pairs.values());
  const removed = earlierFiles.filter((file) => isOwn(file) && !kept.has(file));
  const changes = new Map<string, FileChange>(removed.map(({ key }) => [key, "removed"]));
  for (const file of files.filter(isOwn)) {
    const before = pairs.get(file);
    if (before === undefined) changes.set(file.key, "added");
    else if (!(await isSame(file, before))) changes.set(file.key, "changed");
  }
  return { removed, changes, earlier: new Map([...pairs].map(([{ key }, before]) => [key, before])) };
}

async function isSame(one: AttemptFile, other: AttemptFile): Promise<boolean> {
  if (one.bytes !== other.bytes) return false;
  // A loose file has another kind of checksum than one in a ZIP file.
  if ((one.entry === null) === (other.entry === null)) return one.checksum === other.checksum;
  if (one.bytes > comparedBytesMax) return false;
  const [first, second] = await Promise.all([one.read(), other.read()]).catch(() => []);
  return first?.every((byte, at) => byte === second?.[at]) === true;
}
