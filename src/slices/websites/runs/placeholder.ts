/**
 * Recognizes a maintenance, error or parking page that a site serves with status 200 at every address. It asks for a
 * second address and compares the two, as for soft 404s (Bar-Yossef et al., "Sic Transit Gloria Telae", 2004). They only
 * need to be similar, because such pages often show the time, a request id or their own address.
 */
import { createHash } from "node:crypto";
import { isSameHost } from "#engines/crawler/addresses.ts";
import { type Crawler, excerptLengthMax, FetchFailure, type RawPage } from "#engines/crawler/port.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import type { PageHead } from "../pages/pages.ts";
import type { WebsitesTable, WebsitesTables } from "../tables.ts";
import type { Db } from "../website/websites.ts";
import { containment, resemblance } from "./resemblance.ts";

interface Comparison extends Pick<JobRun<WebsitesTables, unknown>, "read"> {
  readonly crawler: Crawler;
  readonly website: WebsitesTable;
  /** The earlier copy of the page. */
  readonly saved: PageHead;
}

type Summary = Awaited<ReturnType<typeof summarize>>;

/** A page that keeps this much of its text is still the same page. */
const samePageMin = 0.85;
/** A page that keeps less than this share of its text has been replaced. */
const traceMin = 0.3;
/** Two copies of a notice resemble each other this much. Unrelated texts stay below 0.2. */
const sameNoticeMin = 0.5;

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
  const before =
    (await read((db) => excerpts(db).where("id", "=", saved.id).executeTakeFirst()))?.excerpt ?? "";
  const kept = containment(before, shown.excerpt);
  // An ordinary edit costs no second request.
  if (keepsTitle && kept >= samePageMin) return false;

  /** Null if `url` has no page. Pages from one template are alike too, but each is more like its own earlier text. */
  async function isAlsoAt(url: string, earlierThere: string): Promise<boolean | null> {
    const elsewhere = await summaryAt(crawler, url, raw);
    if (elsewhere === null) return null;
    if (shown.fingerprint === "" && elsewhere.fingerprint === "") return true;
    const alike = resemblance(shown.excerpt, elsewhere.excerpt, [raw.url, saved.url, url]);
    return alike >= sameNoticeMin && alike > Math.max(kept, containment(earlierThere, elsewhere.excerpt));
  }

  const others = await read((db) =>
    excerpts(db)
      .where("website_id", "=", website.id)
      .where("id", "!=", saved.id)
      .where("edition", "!=", "")
      .orderBy("id")
      .limit(10)
      .execute(),
  );
  // A page that was always like this one, or that this one now redirects to, proves nothing.
  const other = others.find(
    ({ url, final_url, excerpt }) =>
      isSameHost(url, saved.url) &&
      final_url !== raw.url &&
      [before, shown.excerpt].every((text) => resemblance(text, excerpt) < samePageMin),
  );
  const verdict = other === undefined ? null : await isAlsoAt(other.url, other.excerpt);
  if (verdict !== null) return verdict;
  // Some sites have only one page, and always serve it at every address.
  if (saved.edition === "" || (keepsTitle && kept >= traceMin)) return false;
  return (await isAlsoAt(new URL("lyceum-no-such-page", saved.url).href, "")) ?? false;
}

function excerpts(db: Db) {
  return db
    .selectFrom("web_pages")
    .select(["url", "final_url"])
    .select(({ fn, lit }) => fn<string>("substr", ["text", lit(1), lit(excerptLengthMax)]).as("excerpt"));
}

async function summaryAt(crawler: Crawler, url: string, first: RawPage): Promise<Summary | null> {
  try {
    const mayRedirectTo = (next: string) => isSameHost(next, url) || isSameHost(next, first.url);
    const second = await crawler.download(url, { known: null, mayRedirectTo });
    return second && (await summarize(crawler, second));
  } catch (error) {
    if (error instanceof FetchFailure && error.problem !== "too_many_requests") return null;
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
    excerpt: page?.excerpt ?? "",
    fingerprint: page?.article?.fingerprint ?? "",
    isLogin: page?.kind === "login",
    isListing: page?.kind === "feed" || page?.kind === "sitemap",
  };
}
