/**
 * Hugging Face, or a mirror of it. `/<repository>/resolve/<revision>/<file>` redirects to the bytes, and the headers
 * of that redirect name the SHA-256, the size and the commit. Mirrors often answer directly, with the SHA-256 as the ETag.
 * The official client reads them the same way: `get_hf_file_metadata` in huggingface_hub.
 */
import type { Clock } from "#base/clock.ts";
import { type ModelFile, ModelFileError, type ModelSource } from "./port.ts";

export const defaultHub = "https://huggingface.co";
/** A connection that sends nothing for this long is closed. */
export const stallMsMax = 30_000;
const headMsMax = 8_000;
const redirectsMax = 5;
/** Without this, `fetch` asks for compression, and sizes and ranges would be those of the compressed file. */
const plainBytes = { "accept-encoding": "identity" };

/** Asks the hub which bytes the file has now. */
export async function resolveOnHub(hub: string, source: ModelSource): Promise<ModelFile> {
  const signal = AbortSignal.timeout(headMsMax);
  let url = fileUrl(hub, { ...source, revision: "main" });
  for (let redirects = 0; redirects < redirectsMax; redirects++) {
    const response = await request(url, { method: "HEAD", redirect: "manual", headers: plainBytes, signal });
    const header = (name: string) => response.headers.get(name);
    const location = header("location");
    // Follow a redirect that has no checksum yet. It comes from a renamed repository, or from a mirror that passes the request on.
    if (location !== null && header("x-linked-etag") === null) {
      url = new URL(location, url);
      continue;
    }
    const etag = header("x-linked-etag") ?? header("etag") ?? "";
    const sha256 = /^(?:W\/)?"?([0-9a-f]{64})"?$/.exec(etag)?.[1];
    const bytes = Number(header("x-linked-size") ?? (location === null ? header("content-length") : 0));
    if (sha256 === undefined || !Number.isSafeInteger(bytes) || bytes <= 0) break;
    const revision = /^[0-9a-f]{40}$/.exec(header("x-repo-commit") ?? "")?.[0] ?? "main";
    return { repository: source.repository, fileName: source.fileName, revision, sha256, bytes };
  }
  throw new ModelFileError(
    `${new URL(hub).host} gives no checksum for ${source.fileName}, so the download couldn't be checked. Use another mirror, or the model folder.`,
  );
}

/** The file's bytes from `offset` on. Throws `ModelFileError` if the connection fails or stalls. */
export async function* readFromHub(
  hub: string,
  file: ModelFile,
  { offset, clock, signal }: { offset: number; clock: Clock; signal: AbortSignal },
): AsyncGenerator<Uint8Array, void> {
  const own = new AbortController();
  const watch = () => clock.after(stallMsMax, () => own.abort());
  let stopWatching = watch();
  try {
    const response = await request(fileUrl(hub, file), {
      headers: { ...plainBytes, ...(offset > 0 && { range: `bytes=${offset}-` }) },
      signal: AbortSignal.any([signal, own.signal]),
    });
    // A server may ignore the range (RFC 9110, section 14.2).
    let toSkip = response.status === 206 ? 0 : offset;
    for await (const chunk of response.body ?? []) {
      stopWatching();
      if (chunk.length > toSkip) yield chunk.subarray(toSkip);
      toSkip = Math.max(0, toSkip - chunk.length);
      stopWatching = watch();
    }
  } catch (error) {
    if (error instanceof ModelFileError) throw error;
    throw new ModelFileError(`The connection to ${new URL(hub).host} was lost. The download will continue.`);
  } finally {
    stopWatching();
    own.abort();
  }
}

function fileUrl(hub: string, { repository, revision, fileName }: Omit<ModelFile, "sha256" | "bytes">): URL {
  const parts = [...repository.split("/"), "resolve", revision, ...fileName.split("/")];
  return new URL(`${hub}/${parts.map(encodeURIComponent).join("/")}`);
}

async function request(url: URL, init: RequestInit): Promise<Response> {
  const response = await fetch(url, init).catch(() => {
    throw new ModelFileError(
      `${url.host} can't be reached from the server. Check its internet connection, or set model-hub or model-folder.`,
    );
  });
  const { status } = response;
  if (status < 400) return response;
  await response.body?.cancel();
  // Hugging Face also answers 401 for a repository that doesn't exist.
  const reason = [401, 403, 404].includes(status)
    ? "doesn't have this file, or doesn't give it to everyone. Check the name, or put the file in the model folder"
    : "isn't working right now. Try again later";
  throw new ModelFileError(`${url.host} ${reason}. (HTTP ${status})`);
}
