/**
 * Loads the bytes of a file for the page. If the server dies or the file's link expires, this retries or gets a new link, so
 * that readers never have to reload.
 */
import { CallError, offline, patiently, problemOf } from "../../client/client.ts";
import { callPausesMs, pause } from "../../client/patience.ts";

/** From `begin`, up to but not including `end`. */
export interface ByteSpan {
  readonly begin: number;
  readonly end: number;
}

export type FetchBytes = (span: ByteSpan | null, signal?: AbortSignal) => Promise<ArrayBuffer>;

/** Returns a function that fetches a file, or a part of it. `getUrl` returns its current address. */
export function bytesOf(getUrl: () => Promise<string>): FetchBytes {
  let known: Promise<string> | null = null;

  async function fetchOnce(span: ByteSpan | null, signal?: AbortSignal): Promise<ArrayBuffer> {
    const cutOff = () => {
      signal?.throwIfAborted();
      throw offline();
    };
    known ??= getUrl();
    const used = known;
    try {
      const headers = span === null ? {} : { range: `bytes=${span.begin}-${span.end - 1}` };
      const response = await fetch(await used, { headers, ...(signal ? { signal } : {}) }).catch(cutOff);
      if (!response.ok) throw await problemOf(response);
      return await response.arrayBuffer().catch(cutOff);
    } catch (error) {
      // Whatever went wrong, try a new address. Another request may already have asked for one.
      if (known === used) known = null;
      throw error;
    }
  }

  return async (span, signal) => {
    const address = known;
    try {
      return await patiently(() => fetchOnce(span, signal), signal);
    } catch (error) {
      // If a link that worked before is refused, it has expired, so try a new one. If a new link is refused, that is final.
      const hasEnded = address !== null && error instanceof CallError && !error.isPassing;
      if (!hasEnded) throw error;
      return patiently(() => fetchOnce(span, signal), signal);
    }
  };
}

/** Returns a new link for something the browser loads directly. Waits a little longer after each failure. */
export async function anotherUrl(
  getUrl: () => Promise<string>,
  failed: number,
  signal: AbortSignal,
): Promise<string> {
  const pauseMs = callPausesMs[failed - 1];
  if (pauseMs !== undefined) await pause(pauseMs, signal);
  return getUrl();
}
