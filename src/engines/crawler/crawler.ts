/** A crawler for one job. It says who it is, and never tries another way in when a site says no. */
import { setTimeout as sleep } from "node:timers/promises";
import { createThread } from "#base/workers/thread.ts";
import {
  type Outbound,
  OutboundFailure,
  type OutboundFailureKind,
  type OutboundLimits,
} from "../outbound/port.ts";
import { normalizedUrl } from "./addresses.ts";
import { sheetFetcher } from "./fetch-sheets.ts";
import { type Crawler, FetchFailure, type FetchProblem, type RawPage, responseBytesMax } from "./port.ts";
import type { ReaderFunctions } from "./reader-thread.ts";

/** The name that sites use for us in robots.txt. */
const robotName = "LyceumBot";
/** Unless robots.txt has a `Crawl-delay`. */
const delayMsDefault = 1_000;
/** A site whose `Crawl-delay` is longer than this is treated as forbidding crawling. */
const delayMsMax = 120_000;
const redirectsMax = 5;
const requestMsMax = 30_000;
const readMsMax = 20_000;

type DownloadOptions = Parameters<Crawler["download"]>[1];
type Wanted = typeof wantedPage;

const wantedPage = {
  accept: "text/html, application/xhtml+xml, application/xml;q=0.9, */*;q=0.1",
  bytesMax: responseBytesMax,
};
const wantedSheet: Wanted = { accept: "text/css, */*;q=0.1", bytesMax: 1024 ** 2 };

const problemByFailure: Readonly<Record<OutboundFailureKind, FetchProblem>> = {
  invalid_url: "unreachable",
  not_encrypted: "unreachable",
  unreachable: "unreachable",
  private_address: "private_address",
  timeout: "timeout",
  too_large: "too_large",
  too_many_redirects: "redirect_loop",
};

export interface CrawlerOptions {
  readonly outbound: Outbound;
  /** The school's address, so that a site's owner knows who is asking. */
  readonly contactUrl: string;
  /** Takes the host's turn and returns null, or returns the milliseconds to wait. Shared by all crawlers. */
  readonly takeTurn: (host: string, delayMs: number) => number | null;
  readonly signal: AbortSignal;
}

export function createCrawler({ outbound, contactUrl, takeTurn, signal }: CrawlerOptions): Crawler {
  const program = new URL("./reader-thread.ts", import.meta.url);
  const thread = createThread<ReaderFunctions>(program, { heapMebibytesMax: 384 });
  const robotsByOrigin = new Map<string, Promise<string>>();

  async function inTime<Result>(work: Promise<Result>): Promise<Result> {
    const deadline = setTimeout(thread.end, readMsMax);
    try {
      return await work;
    } catch {
      // The parsers throw on what they can't handle, and the thread ends if it runs out of time or memory.
      throw new FetchFailure("too_complex");
    } finally {
      clearTimeout(deadline);
    }
  }

  async function get(url: string, delayMs: number, init: RequestInit & OutboundLimits): Promise<Response> {
    const { host } = new URL(url);
    for (let waitMs = takeTurn(host, delayMs); waitMs !== null; waitMs = takeTurn(host, delayMs))
      await sleep(waitMs, undefined, { signal });
    const headers = { "user-agent": `${robotName}/1.0 (+${contactUrl})`, ...init.headers };
    const limits = { timeoutMs: requestMsMax, bytesMax: responseBytesMax, signal };
    return outbound.request(url, { ...limits, ...init, headers }).catch((error: unknown) => {
      throw error instanceof OutboundFailure ? new FetchFailure(problemByFailure[error.kind]) : error;
    });
  }

  /** Without a robots.txt, everything is allowed. While the file can't be fetched, nothing is (RFC 9309 §2.3.1). */
  async function fetchRobots(origin: string): Promise<string> {
    const response = await get(`${origin}/robots.txt`, 0, {});
    if (response.status === 429 || response.status >= 500) throw failureOf(response.status);
    return response.ok ? response.text() : "";
  }

  async function allowedDelayMs(url: string): Promise<number> {
    const { origin } = new URL(url);
    const robots = robotsByOrigin.get(origin) ?? fetchRobots(origin);
    robotsByOrigin.set(origin, robots);
    const { isAllowed, delaySeconds } = await inTime(thread.call("robotRules", await robots, url, robotName));
    const delayMs = delaySeconds === null ? delayMsDefault : delaySeconds * 1_000;
    if (!isAllowed || delayMs > delayMsMax) throw new FetchFailure("robots");
    return delayMs;
  }

  async function download(first: string, { known, mayRedirectTo }: DownloadOptions, wanted: Wanted) {
    let url = first;
    for (let redirects = 0; redirects <= redirectsMax; redirects++) {
      const saved = known?.url === url ? known : null;
      const headers = {
        accept: wanted.accept,
        ...(saved?.etag ? { "if-none-match": saved.etag } : {}),
        ...(saved?.lastModified ? { "if-modified-since": saved.lastModified } : {}),
      };
      const response = await get(url, await allowedDelayMs(url), {
        headers,
        redirect: "manual",
        bytesMax: wanted.bytesMax,
      });
      if (response.status === 304 && saved !== null) return null;
      const page = response.status === 200 ? await pageOf(url, response) : null;
      const next = page === null ? redirectOf(url, response) : await forwardOf(page, response);
      if (page !== null && next === null) return page;
      if (next === null) throw failureOf(response.status);
      const isPermanent = response.status === 301 || response.status === 308;
      if (!mayRedirectTo(next))
        throw new FetchFailure(isPermanent ? "other_site" : "detour", new URL(next).host);
      url = next;
    }
    throw new FetchFailure("redirect_loop");
  }

  async function forwardOf(page: RawPage, { headers }: Response): Promise<string | null> {
    const header = headers.get("refresh") ?? "";
    const start = Buffer.from(page.bytes.subarray(0, 16_384)).toString("latin1");
    const mayForward = header !== "" || /http-equiv\W{1,9}refresh/i.test(start);
    return mayForward ? inTime(thread.call("forwardOf", page, header)) : null;
  }

  const fetchSheets = sheetFetcher((url) =>
    download(url, { known: null, mayRedirectTo: () => true }, wantedSheet),
  );

  return {
    download: (url, options) => download(url, options, wantedPage),
    async read({ url, contentType, bytes }) {
      const page = { url, contentType, bytes };
      const { sheets, outage } = await fetchSheets(url, (known) =>
        inTime(thread.call("missingSheets", page, known)),
      );
      const read = await inTime(thread.call("read", page, sheets));
      if (read === null) throw new FetchFailure("not_a_page");
      return { ...read, outage };
    },
    [Symbol.asyncDispose]: thread.release,
  };
}

async function pageOf(url: string, response: Response) {
  const header = (name: string) => response.headers.get(name) ?? "";
  return {
    url,
    contentType: header("content-type").slice(0, 200),
    bytes: new Uint8Array(await response.arrayBuffer()),
    etag: header("etag").slice(0, 500),
    lastModified: header("last-modified").slice(0, 100),
    isNoindex: /\b(noindex|none)\b/i.test(header("x-robots-tag").replaceAll(/[\w-]:\s*none/gi, "")),
  };
}

function redirectOf(url: string, { status, headers }: Response): string | null {
  const location = headers.get("location");
  return status >= 300 && status < 400 && location ? normalizedUrl(location, url) : null;
}

function failureOf(status: number): FetchFailure {
  const problems: Readonly<Record<number, FetchProblem>> = {
    401: "login",
    404: "not_found",
    410: "not_found",
    429: "too_many_requests",
  };
  const problem = problems[status] ?? (status >= 400 && status < 500 ? "refused" : "server_error");
  return new FetchFailure(problem, `HTTP ${status}`);
}
