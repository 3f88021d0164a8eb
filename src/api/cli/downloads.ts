/** Downloads files and archives. A file continues where it was interrupted, and its hash is checked. */
import { createHash } from "node:crypto";
import { createReadStream, createWriteStream } from "node:fs";
import { access, mkdir, rename, rm, stat } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { Transform } from "node:stream";
import { pipeline } from "node:stream/promises";
import { cleanFileName } from "#engines/blobs/file-name.ts";
import type { FileReference } from "#kernel/files/held-blobs.ts";
import { send } from "./client.ts";
import { CliFailure, failureOf, fileExit, kindOfStatus } from "./failure.ts";
import { bytesText } from "./render.ts";
import { progressBar, type TransferDependencies } from "./transfers.ts";

export interface DownloadOptions {
  readonly file: FileReference & { readonly url: string };
  /** Where to save it: a file, a folder (with its own name), or `-` for standard output. */
  readonly output: string;
  readonly force: boolean;
}

/**
 * Downloads a file and returns its path. The file only appears under its name when it's complete and its hash is right.
 */
export async function downloadFile(
  dependencies: TransferDependencies,
  options: DownloadOptions,
): Promise<string> {
  const { file } = options;
  if (options.output === "-") {
    await fetchInto(dependencies, file, 0, createHash("sha256"), () => dependencies.terminal.stdout, {
      end: false,
    });
    return "-";
  }
  const target = await targetOf(options);
  // The name of the partial file includes the hash, so that only the same file is continued.
  const draft = `${target}.${file.sha256.slice(0, 16)}.part`;
  const { servers } = dependencies.session;
  for (let left = servers.all.length; ; left--) {
    try {
      await fetchDraft(dependencies, file, draft);
      break;
    } catch (error) {
      const code = error instanceof CliFailure ? error.code : "";
      if (code === "damaged") await rm(draft, { force: true });
      if (code !== "download_broken" || left <= 1) throw error;
      // Any node can send the rest.
      servers.moveOn();
    }
  }
  await rename(draft, target);
  return target;
}

export interface ArchiveOptions extends Pick<DownloadOptions, "output" | "force"> {
  readonly file: { readonly url: string; readonly fileName: string };
}

/** Downloads an archive and returns its path. It only appears under its name when it's complete. */
export async function downloadArchive(
  dependencies: TransferDependencies,
  options: ArchiveOptions,
): Promise<string> {
  const { file } = options;
  const headers = { "user-agent": dependencies.agent };
  const response = await send(dependencies, dependencies.session.servers, file.url, { headers });
  if (!response.ok || response.body === null)
    throw failureOf(kindOfStatus(response.status), {
      code: "download_refused",
      message: `Couldn't download the archive (status ${response.status}).`,
    });
  // 0 for anonymous work, whose size isn't known in advance. HTTP itself then reports a missing end.
  const bytes = Number(response.headers.get("content-length"));
  const bar = progressBar(dependencies, file.fileName, bytes);
  let got = 0;
  const counted = new Transform({
    transform(chunk: Uint8Array, _encoding, next) {
      got += chunk.length;
      bar.at(got);
      next(null, chunk);
    },
  });
  const broken = (why: string) =>
    failureOf("unavailable", {
      code: "download_broken",
      message: `The download was interrupted after ${bytesText(got)}: ${why}.`,
      remedy: "Run the same command again.",
    });
  const isStdout = options.output === "-";
  const target = isStdout ? "-" : await targetOf(options);
  const draft = `${target}.part`;
  const sink = isStdout ? dependencies.terminal.stdout : createWriteStream(draft, { flush: true });
  try {
    await pipeline(response.body, counted, sink, { end: !isStdout }).catch((error: Error) => {
      throw broken(error.message);
    });
    if (got < bytes) throw broken("part of it is missing");
  } catch (error) {
    if (!isStdout) await rm(draft, { force: true });
    throw error;
  } finally {
    bar.stop();
  }
  if (!isStdout) await rename(draft, target);
  return target;
}

/** Where to save a download. Refuses to replace existing files. */
async function targetOf({ output, force, file }: ArchiveOptions): Promise<string> {
  const target = (await isFolder(output)) ? join(output, cleanFileName(file.fileName)) : output;
  if (!force && (await exists(target)))
    throw new CliFailure(`${target} already exists.`, {
      exitStatus: fileExit,
      code: "file_exists",
      remedy: "Choose another place with --output, or replace the file with --force.",
    });
  await mkdir(dirname(resolve(target)), { recursive: true });
  return target;
}

/** Downloads the rest of a partial file. */
async function fetchDraft(
  dependencies: TransferDependencies,
  file: FileReference & { readonly url: string },
  draft: string,
): Promise<void> {
  const hash = createHash("sha256");
  let have = await sizeOf(draft);
  if (have > file.bytes) {
    await rm(draft);
    have = 0;
  }
  if (have > 0) for await (const chunk of createReadStream(draft)) hash.update(chunk as Uint8Array);
  const sink = (from: number) => createWriteStream(draft, { flags: from > 0 ? "a" : "w", flush: true });
  await fetchInto(dependencies, file, have, hash, sink, { end: true });
}

async function fetchInto(
  dependencies: TransferDependencies,
  file: FileReference & { readonly url: string },
  have: number,
  hash: ReturnType<typeof createHash>,
  sink: (from: number) => NodeJS.WritableStream,
  { end }: { readonly end: boolean },
): Promise<void> {
  const bar = progressBar(dependencies, file.fileName, file.bytes);
  let got = have;
  try {
    if (got < file.bytes || have === 0) {
      const headers = { "user-agent": dependencies.agent, ...(got > 0 ? { range: `bytes=${got}-` } : {}) };
      const response = await send(dependencies, dependencies.session.servers, file.url, { headers });
      if (!response.ok || response.body === null || (got > 0 && response.status !== 206))
        throw failureOf(kindOfStatus(response.status), {
          code: "download_refused",
          message: `Couldn't download the file (status ${response.status}).`,
        });
      const counted = new Transform({
        transform(chunk: Uint8Array, _encoding, next) {
          got += chunk.length;
          hash.update(chunk);
          bar.at(got);
          next(null, chunk);
        },
      });
      await pipeline(response.body, counted, sink(have), { end }).catch((error: Error) => {
        throw failureOf("unavailable", {
          code: "download_broken",
          message: `The download was interrupted after ${bytesText(got)}: ${error.message}.`,
          remedy: "Run the same command again to continue.",
        });
      });
    }
  } finally {
    bar.stop();
  }
  if (hash.digest("hex") !== file.sha256)
    throw failureOf("failed_precondition", {
      code: "damaged",
      message: "The file was damaged during the download (its SHA-256 hash is wrong), so it was deleted.",
      remedy: "Run the same command again.",
    });
}

async function exists(path: string): Promise<boolean> {
  return access(path).then(
    () => true,
    () => false,
  );
}

async function isFolder(path: string): Promise<boolean> {
  return stat(path).then(
    (facts) => facts.isDirectory(),
    () => path.endsWith("/"),
  );
}

async function sizeOf(path: string): Promise<number> {
  return stat(path).then(
    (facts) => facts.size,
    () => 0,
  );
}
