/** What a run finds at one address: on the website, in its raw copy, or in the school's library. */
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { isBelow, isSameHost } from "#engines/crawler/addresses.ts";
import { type Crawler, FetchFailure, type RawPage, type ReadPage } from "#engines/crawler/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { editionOf } from "#kernel/declare/indexed-source.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import { storeBytes } from "#kernel/files/store-bytes.ts";
import { requireStorage } from "#slices/courses/api.ts";
import { type PageHead, pageHeads, rawCopies } from "../pages/pages.ts";
import { type VisitReason, websiteBytesMax } from "../schema.ts";
import { inLibrary, type PageContent, type WebsitesTables, type WebsiteVisitsTable } from "../tables.ts";
import { isPlaceholder } from "./placeholder.ts";
import type { OpenRun } from "./runs.ts";

export type Finding =
  | {
      readonly is: "found";
      readonly content: PageContent;
      /** Null for just now. */
      readonly fetchedAt: number | null;
      readonly kind: ReadPage["kind"];
      /** Those that the run should follow. */
      readonly links: readonly string[];
      readonly reason: VisitReason | null;
    }
  /** The page is definitely gone or unusable, so an earlier copy is deleted. */
  | {
      readonly is: "gone";
      readonly reason: VisitReason;
      readonly detail?: string;
      readonly links?: readonly string[];
    }
  /** The failure may be temporary, so an earlier copy is kept. */
  | { readonly is: "failed"; readonly reason: VisitReason; readonly detail?: string };

export interface Visit extends OpenRun {
  readonly visit: WebsiteVisitsTable;
}

export interface Tools extends Pick<JobRun<WebsitesTables, unknown>, "read" | "services"> {
  readonly crawler: Crawler;
}

const lastingProblems: readonly VisitReason[] = ["not_found", "robots", "other_site", "not_a_page"];

export async function findAt(tools: Tools, visiting: Visit): Promise<Finding> {
  const { website, visit, run } = visiting;
  const saved = await tools.read((db) =>
    pageHeads(db).where("website_id", "=", website.id).where("url", "=", visit.url).executeTakeFirst(),
  );
  try {
    return await (run.mode === "library" ? findInLibrary : findOnWebsite)(tools, visiting, saved);
  } catch (error) {
    if (!(error instanceof FetchFailure)) throw error;
    const { problem: reason, detail } = error;
    return lastingProblems.includes(reason)
      ? { is: "gone", reason, detail }
      : { is: "failed", reason, detail };
  }
}

async function findInLibrary(tools: Tools, visiting: Visit, saved: PageHead | undefined): Promise<Finding> {
  const { website, visit } = visiting;
  const libraryId = website.library_id;
  // The library's website was removed during this run.
  if (libraryId === null) return { is: "failed", reason: "stopped" };
  const row = await tools.read((db) =>
    db
      .selectFrom("web_pages")
      .selectAll()
      .where("website_id", "=", libraryId)
      .where("url", "=", visit.url)
      .executeTakeFirst(),
  );
  if (row === undefined) return { is: "gone", reason: "left_library" };
  if (!(await hasRoom(tools, visiting, row.bytes - (saved?.bytes ?? 0))))
    return { is: "failed", reason: "storage_full" };
  return { is: "found", content: row, fetchedAt: row.fetched_at, kind: "page", links: [], reason: null };
}

/** An unchanged page is read again from its raw copy, for its links, and so that it gains from a better reader. */
async function findOnWebsite(tools: Tools, visiting: Visit, saved: PageHead | undefined): Promise<Finding> {
  const { crawler, services } = tools;
  const { website, run, visit } = visiting;
  const isStart = visit.url === website.url;
  const known = saved ? { url: saved.final_url, etag: saved.etag, lastModified: saved.last_modified } : null;
  const mayRedirectTo = (url: string) => isStart || website.kind === "feed" || isSameHost(run.start_url, url);
  const fetched = run.mode === "fetch" ? await crawler.download(visit.url, { known, mayRedirectTo }) : null;
  if (fetched && saved && (await isPlaceholder(fetched, { crawler, read: tools.read, website, saved })))
    return { is: "failed", reason: "server_error" };
  const raw: RawPage | undefined =
    fetched ??
    (saved && {
      url: saved.final_url,
      contentType: saved.media_type,
      bytes: await readFile(await services.blobs.localPath(saved.sha256)),
    });
  if (raw === undefined || raw.bytes.length === 0) return { is: "gone", reason: "no_text" };
  const page = await crawler.read(raw);
  if (page.kind === "login") return { is: "failed", reason: "login" };
  // If a style sheet couldn't be loaded, the saved article stays. Otherwise it would gain the text that the style sheet hides.
  if (saved?.edition && page.outage !== null) throw page.outage;
  // A new redirect to a page without text may be a sign-in page that draws its form with a script, so the saved article stays.
  if (saved?.edition && page.article === null && raw.url !== saved.final_url)
    return { is: "failed", reason: "no_text" };
  const links = run.mode === "fetch" ? linksToFollow(page, isStart ? raw.url : run.start_url, visiting) : [];
  const isListing = page.kind !== "page";
  if (!isListing && (page.isNoindex || fetched?.isNoindex)) return { is: "gone", reason: "noindex", links };
  const sha256 = createHash("sha256").update(raw.bytes).digest("hex");
  if (sha256 !== saved?.sha256) {
    if (!(await hasRoom(tools, visiting, raw.bytes.length - (saved?.bytes ?? 0))))
      return { is: "failed", reason: "storage_full" };
    await storeBytes(services, "system:websites", raw.bytes);
  }
  const { etag = "", lastModified = "" } = fetched ?? known ?? {};
  const content = { ...columnsOf(page, raw), sha256, etag, last_modified: lastModified };
  const fetchedAt = run.mode === "fetch" ? null : (saved?.fetched_at ?? null);
  return { is: "found", content, fetchedAt, kind: page.kind, links, reason: reasonFor(page) };
}

function reasonFor({ kind, article }: ReadPage): VisitReason | null {
  if (article === null) return kind === "page" ? "no_text" : "listing";
  if (article.hadInjections) return "injection_removed";
  return article.lacksParts ? "parts_left_out" : null;
}

/** A feed can list pages anywhere, a sitemap those of its host, and a site has those below its address. */
function linksToFollow(
  { kind, links }: ReadPage,
  start: string,
  { website, visit }: Visit,
): readonly string[] {
  const isStart = visit.url === website.url;
  if (kind === "feed") return isStart ? links : [];
  if (kind === "sitemap" && (isStart || website.kind === "sitemap"))
    return links.filter((link) => isSameHost(start, link));
  return website.kind === "site" ? links.filter((link) => isBelow(start, link)) : [];
}

function columnsOf({ kind, title, article }: ReadPage, { url, contentType, bytes }: RawPage) {
  const { host, pathname } = new URL(url);
  const name = (pathname.split("/").findLast((part) => part !== "") ?? "index").replace(/\.\w+$/, "");
  const shownTitle = title || `${host}${pathname}`.slice(0, 200);
  return {
    final_url: url,
    file_name: `${name.replaceAll(/[^\w-]/g, "_").slice(0, 80)}.${kind === "page" ? "html" : "xml"}`,
    media_type: contentType,
    bytes: bytes.length,
    title: shownTitle,
    text: article?.markdown ?? "",
    fingerprint: article?.fingerprint ?? "",
    edition: article === null ? "" : editionOf(shownTitle, article.markdown),
    author: article?.author ?? "",
    published_at: article?.publishedAt ?? null,
    language: article?.language ?? "",
    license: article?.license ?? "",
    topics: [...(article?.topics ?? [])],
    difficulty: article?.difficulty ?? null,
  };
}

/** Whether the website and its course have room for more bytes. */
function hasRoom({ read, services }: Tools, { website }: OpenRun, more: number): Promise<boolean> {
  return read(async (db) => {
    if (more <= 0) return true;
    if ((await rawCopies.sumBytes(db, { website_id: website.id })) + more > websiteBytesMax) return false;
    try {
      if (website.course_id !== inLibrary)
        await requireStorage({ tx: db, slices: services.slices }, website.course_id, more);
      return true;
    } catch (error) {
      if (error instanceof Refusal) return false;
      throw error;
    }
  });
}
