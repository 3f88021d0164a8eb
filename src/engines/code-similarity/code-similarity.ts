/** Finds similar programs, without a model. All reading and comparing happens in threads with limits on time and memory. */
import { buffer } from "node:stream/consumers";
import { createThread } from "#base/workers/thread.ts";
import type { BlobStore } from "../blobs/port.ts";
import { createThreadPool } from "../thread-pool.ts";
import { isArchive, languageOf } from "./languages.ts";
import type { Source, UploadedFile } from "./sources.ts";
import type { Program } from "./tokens.ts";
import type { SimilarityFunctions } from "./worker.ts";

const worker = new URL("./worker.ts", import.meta.url);
/** Null if a submission takes too long or too much memory. An ordinary one takes milliseconds. */
const inPool = createThreadPool<SimilarityFunctions>(worker, { runMsMax: 10_000 });

/** The most that is read of one submission's uploads. */
const bytesMax = 50_000_000;
/** About 6,000 lines. */
const programTokensMax = 50_000;
const starterTokensMax = 250_000;
/** The most tokens for a whole class, at 10 bytes each. In a very large class, programs are cut off earlier to fit. */
const classTokensMax = 15_000_000;
const noCode: Program = { kinds: new Uint32Array(), files: new Uint16Array(), lines: new Uint32Array() };

type Files = readonly { readonly fileName: string; readonly bytes: number; readonly sha256: string }[];
type Blobs = Pick<BlobStore, "open">;

async function loadUploads(blobs: Blobs, files: Files) {
  const uploads: UploadedFile[] = [];
  let [room, isPartial] = [bytesMax, false];
  for (const { fileName: path, bytes, sha256 } of files) {
    if (!isArchive(path) && languageOf(path) === null) continue;
    if (bytes > room) isPartial = true;
    else {
      room -= bytes;
      uploads.push({ path, content: await buffer(await blobs.open(sha256)) });
    }
  }
  return { uploads, isPartial };
}

/** The source files that the matches of `findSimilarCode` refer to. */
export async function readSources(blobs: Blobs, files: Files): Promise<Source[]> {
  const { uploads } = await loadUploads(blobs, files);
  return uploads.length === 0 ? [] : ((await inPool("sourcesIn", uploads))?.sources ?? []);
}

async function readProgram(blobs: Blobs, files: Files, starterTexts: readonly string[], tokensMax: number) {
  const { uploads, isPartial } = await loadUploads(blobs, files);
  if (uploads.length === 0) return { program: noCode, hasCode: false, isPartial };
  const read = await inPool("readProgram", uploads, starterTexts, tokensMax);
  if (read === null) return { program: noCode, hasCode: false, isPartial: true };
  return { ...read, isPartial: isPartial || read.isPartial };
}

interface Comparing {
  readonly blobs: Blobs;
  readonly signal: AbortSignal;
  /** From 0 to 1. */
  readonly onProgress: (fraction: number) => void;
}

/** Everything in the result names submissions by their index. The `partial` ones weren't compared in full. */
export async function findSimilarCode(
  { blobs, signal, onProgress }: Comparing,
  submissions: readonly Files[],
  starterFiles: Files,
) {
  const starterTexts = (await readSources(blobs, starterFiles)).map(({ text }) => text);
  const starter = await readProgram(blobs, starterFiles, [], starterTokensMax);
  const tokensMax = Math.min(programTokensMax, Math.floor(classTokensMax / submissions.length));
  const report = (steps: number) => onProgress(steps / (2 * submissions.length));
  const all = [];
  for (const files of submissions) {
    signal.throwIfAborted();
    report(all.push(await readProgram(blobs, files, starterTexts, tokensMax)));
  }
  const partial = all.flatMap(({ isPartial }, at) => (isPartial ? at : []));
  const compared = all.filter(({ hasCode }) => hasCode).length;
  if (compared < 2) return { pairs: [], total: 0, compared, partial };

  await using thread = createThread<SimilarityFunctions>(worker, {
    heapMebibytesMax: 768,
    onProgress: (done) => (signal.aborted ? void thread.end() : report(submissions.length + done)),
  });
  const programs = all.map(({ program }) => program);
  return { ...(await thread.call("compare", programs, starter.program)), compared, partial };
}
