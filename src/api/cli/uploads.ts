/** Uploads a file in parts, and continues an upload that was interrupted. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import type { DetailedError } from "tus-js-client";
import { problemOf, sessionHeaders } from "./client.ts";
import { CliFailure, failureOf, fileExit } from "./failure.ts";
import { readJson } from "./flags.ts";
import { writePrivately } from "./profiles.ts";
import { type Progress, progressBar, type TransferDependencies } from "./transfers.ts";

const uploadsPath = "/api/v1/uploads";

const uploadRetryDelaysMs = [200, 500, 1_000, 2_000, 5_000];

/** After each part, the data is safe on the server. */
const uploadChunkBytes = 16 * 1024 * 1024;

/**
 * Uploads the file at `path` and returns the upload's id. Continues an earlier upload if its node responds. Otherwise,
 * starts again on another one.
 */
export async function uploadFile(dependencies: TransferDependencies, path: string): Promise<string> {
  const { servers } = dependencies.session;
  for (let left = servers.all.length; ; left--) {
    try {
      return await uploadTo(dependencies, path);
    } catch (error) {
      const isBroken = error instanceof CliFailure && error.code === "upload_broken";
      if (!isBroken || left <= 1) throw error;
      servers.moveOn();
    }
  }
}

async function uploadTo(dependencies: TransferDependencies, path: string): Promise<string> {
  const facts = await stat(path).catch((error: Error) => {
    throw new CliFailure(`Can't read ${path}: ${error.message}.`, {
      exitStatus: fileExit,
      code: "file_unreadable",
    });
  });
  if (!facts.isFile())
    throw new CliFailure(`${path} is not a file.`, { exitStatus: fileExit, code: "file_unreadable" });
  const mark = createHash("sha256")
    .update([dependencies.session.servers.current, resolve(path), facts.size, facts.mtimeMs].join("\n"))
    .digest("hex");
  const remembered = await openRemembered(join(dependencies.folder, "uploads.json"));
  const bar = progressBar(dependencies, basename(path), facts.size);
  try {
    const url = await runUpload(
      dependencies,
      { path, bytes: facts.size, resumeAt: remembered.get(mark) },
      bar,
      (made) => remembered.set(mark, made),
    );
    return decodeURIComponent(new URL(url).pathname.split("/").at(-1) ?? "");
  } finally {
    bar.stop();
  }
}

/** Forgets an upload, because its command is done. */
export async function forgetUpload(
  dependencies: Pick<TransferDependencies, "folder">,
  uploadId: string,
): Promise<void> {
  const remembered = await openRemembered(join(dependencies.folder, "uploads.json"));
  await remembered.remove(uploadId);
}

async function runUpload(
  dependencies: TransferDependencies,
  file: { readonly path: string; readonly bytes: number; readonly resumeAt: string | null },
  bar: Progress,
  onUrl: (url: string) => Promise<void>,
): Promise<string> {
  const { Upload } = await import("tus-js-client");
  return new Promise((done, failed) => {
    let kept = Promise.resolve();
    const upload = new Upload(createReadStream(file.path) as never, {
      endpoint: new URL(uploadsPath, dependencies.session.servers.current).href,
      ...(file.resumeAt === null ? {} : { uploadUrl: file.resumeAt }),
      headers: sessionHeaders(dependencies.session, dependencies.agent),
      metadata: { filename: basename(file.path) },
      uploadSize: file.bytes,
      chunkSize: uploadChunkBytes,
      retryDelays: uploadRetryDelaysMs,
      storeFingerprintForResuming: false,
      onUploadUrlAvailable: () => {
        if (upload.url !== null) kept = onUrl(upload.url);
      },
      onProgress: (sent) => bar.at(sent),
      onError: (error) => failed(uploadFailure(error)),
      onSuccess: () => {
        kept.then(() => done(upload.url ?? ""), failed);
      },
    });
    upload.start();
  });
}

function uploadFailure(error: Error | DetailedError): CliFailure {
  const response = "originalResponse" in error ? error.originalResponse : null;
  const status = response?.getStatus() ?? 0;
  if (response === null || status === 0)
    return failureOf("unavailable", {
      code: "upload_broken",
      message: `The upload was interrupted: ${error.message}`,
      remedy: "Run the same command again to continue.",
    });
  // Errors about files look like all others.
  return problemOf(status, readJson(response.getBody()) ?? null);
}

interface Remembered {
  get(mark: string): string | null;
  set(mark: string, url: string): Promise<void>;
  remove(uploadId: string): Promise<void>;
}

/** The addresses of unfinished uploads, by file and server. */
async function openRemembered(path: string): Promise<Remembered> {
  const read = async (): Promise<Record<string, string>> => {
    const text = await readFile(path, "utf8").catch(() => "{}");
    try {
      return JSON.parse(text) as Record<string, string>;
    } catch {
      // Without the list, the files are only sent again.
      return {};
    }
  };
  const first = await read();
  const write = (entries: Record<string, string>) =>
    writePrivately(path, `${JSON.stringify(entries, null, 2)}\n`);
  return {
    get: (mark) => first[mark] ?? null,
    set: async (mark, url) => write({ ...(await read()), [mark]: url }),
    remove: async (uploadId) =>
      write(
        Object.fromEntries(Object.entries(await read()).filter(([, url]) => !url.endsWith(`/${uploadId}`))),
      ),
  };
}
