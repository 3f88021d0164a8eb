/** Keeps the model files of this machine as the school wants them. Each is named by its checksum. */

import { hash } from "node:crypto";
import { existsSync } from "node:fs";
import { readdir, rm, statfs } from "node:fs/promises";
import { availableParallelism, hostname } from "node:os";
import { dirname, join } from "node:path";
import type { Clock } from "#base/clock.ts";
import { dayMs } from "#base/time-units.ts";
import { isConverted, multilingualReranker, readConverted } from "./conversion/convert.ts";
import { findInFolder, listFolder, readFromFile, resolveInFolder } from "./folder.ts";
import { defaultHub, readFromHub, resolveOnHub } from "./hub.ts";
import { machineMemoryBytes } from "./memory.ts";
import { type FileState, type LocalModelFiles, ModelFileError, type WantedFile } from "./port.ts";
import { type Transfer, transferFile } from "./transfer.ts";

export const retryMs = 30_000;
const lastingRetryMs = dayMs;

export interface ModelFilesOptions {
  readonly clock: Clock;
  /** Where the files are kept. It's created by the first download. */
  readonly folder: string;
  /** Hugging Face or a mirror, without a slash at the end. */
  readonly hub?: string;
  /** The model folder, which is only read. */
  readonly sourceFolder?: string | null;
  /** What admins call this machine. Default: its host name. */
  readonly name?: string | null;
  /** How long a file is kept after it was last wanted. For a machine that several nodes share, because one may be behind. */
  readonly graceMs?: number;
  /** Downloads leave this much of the disk for the school's own data. */
  readonly diskReserveBytes?: number;
}

interface Download {
  readonly requestedAt: number;
  readonly stop: AbortController;
  ended: Promise<void>;
  bytesDone: number;
  /** Set if the download has ended without getting the file. */
  failure: { readonly message: string; readonly retryAt: number } | null;
}

/** Touches neither the disk nor the network until it's asked to. */
export function openModelFiles(options: ModelFilesOptions): LocalModelFiles {
  const {
    clock,
    folder,
    hub = defaultHub,
    sourceFolder = null,
    graceMs = 0,
    diskReserveBytes = 1e9,
  } = options;
  const downloads = new Map<string, Download>();
  const unwantedSince = new Map<string, number>();
  const listeners: ((path: string) => void)[] = [];
  const closing = new AbortController();
  let puts: Promise<unknown> = Promise.resolve();

  function placeOf(sha256: string): string {
    // The checksum can come over the network and becomes part of a path, so it must be validated.
    if (!/^[0-9a-f]{64}$/.test(sha256)) throw new ModelFileError("This isn't a SHA-256 checksum.");
    return join(folder, `${sha256}.gguf`);
  }
  const pathOf = (sha256: string) => (existsSync(placeOf(sha256)) ? placeOf(sha256) : null);
  const freeDiskBytes = async () => Math.max(0, (await freeBytesAt(folder)) - diskReserveBytes);
  const transfer = (given: Omit<Transfer, "path" | "freeDiskBytes">) =>
    transferFile({ ...given, path: placeOf(given.file.sha256), freeDiskBytes });

  async function* read(file: WantedFile, offset: number, signal: AbortSignal) {
    const found = await findInFolder(sourceFolder, file.fileName);
    const fromHub = (fileName: string, from: number) =>
      readFromHub(hub, { ...file, fileName }, { offset: from, clock, signal });
    if (found?.bytes === file.bytes) yield* readFromFile(found.path, offset);
    else if (isConverted(file)) yield* readConverted(fromHub, offset);
    else if (file.repository !== "") yield* fromHub(file.fileName, offset);
    else throw notInFolder(file.fileName);
  }

  /** A connection that breaks after it has brought some bytes is opened again immediately. */
  async function download(file: WantedFile, state: Download): Promise<void> {
    const signal = AbortSignal.any([state.stop.signal, closing.signal]);
    const onProgress = (bytesDone: number) => Object.assign(state, { bytesDone });
    while (state.failure === null) {
      const before = state.bytesDone;
      try {
        await transfer({ file, read: (offset) => read(file, offset, signal), onProgress, signal });
        downloads.delete(file.sha256);
        return;
      } catch (error) {
        if (signal.aborted) return;
        const { message, isLasting } =
          error instanceof ModelFileError ? error : new ModelFileError(String(error));
        if (isLasting || state.bytesDone <= before)
          state.failure = { message, retryAt: clock.monotonic() + (isLasting ? lastingRetryMs : retryMs) };
      }
    }
  }

  function ensure(file: WantedFile): FileState {
    const { sha256, requestedAt } = file;
    unwantedSince.delete(sha256);
    if (pathOf(sha256) !== null) return { sha256, isReady: true, bytesDone: file.bytes, problem: null };
    let state = downloads.get(sha256);
    if (file.fileName !== "" && (state === undefined || isRetryDue(state, file))) {
      const bytesDone = state?.bytesDone ?? 0;
      state = {
        requestedAt,
        stop: new AbortController(),
        ended: Promise.resolve(),
        bytesDone,
        failure: null,
      };
      state.ended = download(file, state);
      downloads.set(sha256, state);
    }
    return {
      sha256,
      isReady: false,
      bytesDone: state?.bytesDone ?? 0,
      problem: state?.failure?.message ?? null,
    };
  }

  function isRetryDue({ failure, requestedAt }: Download, file: WantedFile): boolean {
    return failure !== null && (clock.monotonic() >= failure.retryAt || file.requestedAt > requestedAt);
  }

  async function remove(sha256: string): Promise<void> {
    const since = unwantedSince.get(sha256) ?? clock.monotonic();
    unwantedSince.set(sha256, since);
    if (clock.monotonic() - since < graceMs) return;
    const state = downloads.get(sha256);
    state?.stop.abort();
    await state?.ended;
    const path = placeOf(sha256);
    for (const listener of listeners) listener(path);
    downloads.delete(sha256);
    unwantedSince.delete(sha256);
    for (const each of [path, `${path}.part`]) await rm(each, { force: true });
  }

  return {
    pathOf,
    onRemoved: (listener) => void listeners.push(listener),
    async machine() {
      const name = options.name ?? hostname();
      return {
        id: hash("sha256", `${name} ${folder}`).slice(0, 16),
        name,
        memoryBytes: machineMemoryBytes(),
        cores: availableParallelism(),
        freeDiskBytes: await freeDiskBytes(),
        folderFiles: await listFolder(sourceFolder),
      };
    },
    async resolve(source) {
      const found = await resolveInFolder(sourceFolder, source);
      if (found === null && source.repository === "") throw notInFolder(source.fileName);
      return found ?? (isConverted(source) ? multilingualReranker : resolveOnHub(hub, source));
    },
    async sync(wanted) {
      const names = await readdir(folder).catch(() => []);
      const stored = names.flatMap((name) => /^[0-9a-f]{64}(?=\.gguf)/.exec(name) ?? []);
      for (const sha256 of new Set([...stored, ...downloads.keys()]))
        if (!wanted.some((file) => file.sha256 === sha256)) await remove(sha256);
      return wanted.map(ensure);
    },
    put(file, chunks) {
      // Uploads run one after the other, because several nodes can send the same file at the same time.
      const done = puts.then(async () => {
        if (pathOf(file.sha256) !== null) return;
        await rm(`${placeOf(file.sha256)}.part`, { force: true }).catch(() => {});
        await transfer({ file, read: () => chunks, onProgress() {}, signal: closing.signal });
      });
      puts = Promise.allSettled([done]);
      return done;
    },
    async close() {
      closing.abort();
      await Promise.all([puts, ...[...downloads.values()].map(({ ended }) => ended)]);
    },
  };
}

function notInFolder(fileName: string): ModelFileError {
  return new ModelFileError(
    `${fileName} isn't in the model folder. Put it there, and check the setting model-folder.`,
  );
}

/** The folder may not exist yet. */
async function freeBytesAt(path: string): Promise<number> {
  if (!existsSync(path) && dirname(path) !== path) return freeBytesAt(dirname(path));
  const { bavail, bsize } = await statfs(path);
  return bavail * bsize;
}
