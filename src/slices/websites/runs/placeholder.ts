/**
 * Recognizes a maintenance or parking page that a site serves with status 200 at every address. It asks for a second
 * address and compares the two, as for soft 404s (Bar-Yossef et al., "Sic Transit Gloria Telae", 2004).
 */
import { createHash } from "node:crypto";
import { isSameHost } from "#engines/crawler/addresses.ts";
import { type Crawler, FetchFailure, type RawPage } from "#engines/crawler/port.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import { type PageHead, pageHeads } from "../pages/pages.ts";
import type { WebsitesTable, WebsitesTables } from "../tables.ts";

interface Comparison extends Pick<JobRun<WebsitesTables, unknown>, "read"> {
  readonly crawler: Crawler;
  readonly website: WebsitesTable;
  /** The earlier copy of the page. */
  readonly saved: PageHead;
}

/** Whether `raw`, which would replace a saved page, is what the site now shows everywhere. */
export async function isPlaceholder(raw: RawPage, comparison: Comparison): Promise<boolean> {
  const { crawler, read, website, saved } = comparison;
  const isStart = saved.url === website.url;
  if (!isStart && saved.edition === "") return false;
  if (createHash("sha256").update(raw.bytes).digest("hex") === saved.sha256) return false;
  const shown = await summarize(crawler, raw);
  // A sign-in page has its own reason.
  if (shown.isLogin) return false;
  if (isStart && (website.kind === "feed" || website.kind === "sitemap")) return !shown.isListing;
  const keepsTitle = shown.title === saved.title;
  if (shown.fingerprint === saved.fingerprint && (keepsTitle || saved.fingerprint !== "")) return false;
  const others = await read((db) =>
    pageHeads(db)
      .where("website_id", "=", website.id)
      .where("id", "!=", saved.id)
      .where("edition", "!=", "")
      .orderBy("id")
      .limit(20)
      .execute(),
  );
  // A page that always had this text, or that this one now redirects to, proves nothing.
  const other = others.find(
    ({ url, final_url, fingerprint }) =>
      isSameHost(url, saved.url) && final_url !== raw.url && fingerprint !== shown.fingerprint,
  );
  // An ordinary edit costs no second request. Only the start page can have the title of the whole site.
  if (keepsTitle && shown.fingerprint !== "" && !(isStart && other)) return false;
  if (other === undefined && saved.edition === "") return false;
  const url = other?.url ?? new URL("lyceum-no-such-page", saved.url).href;
  try {
    const mayRedirectTo = (next: string) => isSameHost(next, url) || isSameHost(next, raw.url);
    const second = await crawler.download(url, { known: null, mayRedirectTo });
    const elsewhere = second && (await summarize(crawler, second));
    return elsewhere?.title === shown.title && elsewhere.fingerprint === shown.fingerprint;
  } catch (error) {
    if (error instanceof FetchFailure && error.problem !== "too_many_requests") return false;
    throw error;
  }
}

/** A placeholder can also be empty, or plain text. */
async function summarize(crawler: Crawler, raw: RawPage) {
  const page = await crawler.read(raw).catch((error: unknown) => {
    if (error instanceof FetchFailure && error.problem === "not_a_page") return null;
    throw error;
  });
  return {
    title: page?.title ?? "",
    fingerprint: page?.article?.fingerprint ?? "",
    isLogin: page?.kind === "login",
    isListing: page?.kind === "feed" || page?.kind === "sitemap",
  };
}
