/**
 * A run visits the website's address, then the links that it finds, breadth first, then earlier pages that nothing links
 * to anymore. Its queue is in the store, so after a crash it continues with the address that it was at.
 */
import { z } from "zod";
import { systemClock } from "#base/clock.ts";
import { minuteMs } from "#base/time-units.ts";
import { createCrawler } from "#engines/crawler/crawler.ts";
import type { JobRun } from "#kernel/declare/job.ts";
import type { Services } from "#kernel/declare/services.ts";
import type { Step } from "#kernel/declare/step.ts";
import { coursePagesMax, runsKeptMax, type VisitReason } from "../schema.ts";
import { inLibrary, job, type WebsitesTables } from "../tables.ts";
import type { Db } from "../website/websites.ts";
import { type Finding, findAt } from "./finding.ts";
import { recordVisit } from "./record-visit.ts";
import {
  addVisits,
  changeRun,
  crawlType,
  dropOldRun,
  endRun,
  enqueueCrawl,
  type OpenRun,
  openRun,
  visitsAtOnce,
} from "./runs.ts";

type Crawling = JobRun<WebsitesTables, { runId: string }>;

/** After this time, another job continues the run, so that a slow site doesn't hold up the others. */
const turnMsMax = 3 * minuteMs;
/** So many failures of these kinds in a row mean that the site is down, or doesn't want us. */
const outagesMax = 5;
const outages: readonly VisitReason[] = ["unreachable", "timeout", "server_error", "refused"];

export const crawl = job<{ runId: string }, { hasMore: boolean; problem: VisitReason | null }>({
  name: crawlType.name,
  title: "Check a website",
  lane: { name: "websites", runningMax: 2, quietMsMax: 20 * minuteMs, waitsWhileClosed: true },
  inputSchema: z.object({ runId: z.string() }),
  async run(crawling) {
    const { read, services, signal, input } = crawling;
    await using crawler = createCrawler({
      outbound: services.websiteOutbound,
      contactUrl: services.publicUrl(),
      takeTurn: (host, delayMs) => takeTurn(services, host, delayMs),
      signal,
    });
    while (await inOpenRun(crawling, ({ tx }, { website }) => dropOldRun(tx, website.id, runsKeptMax)));
    const endsAt = systemClock.monotonic() + turnMsMax;
    let outagesInARow = 0;
    while (systemClock.monotonic() < endsAt) {
      const next = await read((db) => nextVisit(db, input.runId));
      if (next === null) return { hasMore: false, problem: null };
      const { visit, run, limit } = next;
      if (visit === undefined) {
        if (await queue(crawling, await read((db) => earlierAddresses(db, next)), Infinity)) continue;
        return { hasMore: false, problem: await read((db) => problemOfStart(db, next)) };
      }
      crawling.progress(visit.position / run.addresses, `${visit.position} of ${run.addresses} pages`);
      const finding: Finding =
        visit.position < limit
          ? await findAt({ read, services, crawler }, { ...next, visit })
          : { is: "gone", reason: "over_limit" };
      // Links are queued before the visit is recorded. After a crash in between, the page is visited again, and no link is added twice.
      if (finding.is !== "failed") await queue(crawling, finding.links ?? [], limit);
      await inOpenRun(crawling, (step, open) => recordVisit(step, { ...open, visit }, finding));
      const isOutage = finding.is === "failed" && outages.includes(finding.reason);
      outagesInARow = isOutage && next.website.kind !== "feed" ? outagesInARow + 1 : 0;
      if (finding.is !== "failed") continue;
      const isStart = run.mode === "fetch" && visit.position === 0;
      const isFinal = finding.reason === "too_many_requests" || finding.reason === "storage_full";
      if (isStart || isFinal || outagesInARow >= outagesMax)
        return { hasMore: false, problem: finding.reason };
    }
    return { hasMore: true, problem: null };
  },
  async finish(step) {
    const open = await openRun(step.tx, step.input.runId);
    if (open === null) return;
    await (step.result.hasMore ? enqueueCrawl(step, open.run) : endRun(step, open, step.result.problem));
  },
  async fail(step) {
    const open = await openRun(step.tx, step.input.runId);
    if (open !== null) await endRun(step, open, "stopped");
  },
});

/** The limiter is shared by all jobs and nodes, so two courses with the same site don't double its load. */
function takeTurn({ limiter }: Services, host: string, delayMs: number): number | null {
  const [key, now] = [`website:${host}`, systemClock.now()];
  const waitMs = limiter.wait(key, { attemptsMax: 1, windowMs: delayMs }, now);
  if (waitMs === null) limiter.count(key, now);
  return waitMs;
}

/** A step that does nothing if the website was removed in the meantime. */
function inOpenRun<Result>(
  { write, input }: Crawling,
  work: (step: Step<WebsitesTables>, open: OpenRun) => Promise<Result>,
): Promise<Result | null> {
  return write(async (step) => {
    const open = await openRun(step.tx, input.runId);
    return open && work(step, open);
  });
}

/** The first address that is waiting, and how many the run may visit. */
async function nextVisit(db: Db, runId: string) {
  const open = await openRun(db, runId);
  if (open === null) return null;
  const { website } = open;
  const visit = await db
    .selectFrom("website_visits")
    .selectAll()
    .where("run_id", "=", runId)
    .where("outcome", "is", null)
    .orderBy("position")
    .limit(1)
    .executeTakeFirst();
  if (website.course_id === inLibrary) return { ...open, visit, limit: website.pages_max };
  const { others } = await db
    .selectFrom("web_pages")
    .select((each) => each.fn.countAll<number>().as("others"))
    .where("course_id", "=", website.course_id)
    .where("website_id", "!=", website.id)
    .executeTakeFirstOrThrow();
  const own = website.library_id === null ? website.pages_max : Infinity;
  return { ...open, visit, limit: Math.max(1, Math.min(own, coursePagesMax - Number(others))) };
}

/** Adds the addresses that the run doesn't have yet, until it has `limit`. Returns whether there were any. */
async function queue(crawling: Crawling, urls: readonly string[], limit: number): Promise<boolean> {
  if (urls.length === 0) return false;
  const visits = await crawling.read((db) =>
    db.selectFrom("website_visits").select("url").where("run_id", "=", crawling.input.runId).execute(),
  );
  const known = new Set(visits.map(({ url }) => url));
  const unknown = [...new Set(urls)].filter((url) => !known.has(url));
  const taken = unknown.slice(0, Math.max(0, limit - known.size));
  for (let from = 0; from < taken.length; from += visitsAtOnce)
    await inOpenRun(crawling, (step, { run }) =>
      addVisits(step, run, taken.slice(from, from + visitsAtOnce)),
    );
  if (taken.length < unknown.length)
    await inOpenRun(crawling, ({ tx }, { run }) => changeRun(tx, run.id, { is_cut: true }));
  return taken.length > 0;
}

/** The library's articles if the website is from there, then its own pages. A full feed keeps its newest. */
async function earlierAddresses(db: Db, { website, run }: OpenRun): Promise<string[]> {
  const pagesOf = (websiteId: string) =>
    db.selectFrom("web_pages").select("url").where("website_id", "=", websiteId);
  const shared =
    website.library_id === null
      ? []
      : await pagesOf(website.library_id).where("edition", "!=", "").orderBy("id").execute();
  const own = await pagesOf(website.id)
    .orderBy("id", website.kind === "feed" && run.mode === "fetch" ? "desc" : "asc")
    .execute();
  return [...shared, ...own].map(({ url }) => url);
}

/** A run has failed if the website's own address is gone, or if it has no page to show. */
async function problemOfStart(db: Db, { run, website }: OpenRun): Promise<VisitReason | null> {
  if (run.mode !== "fetch") return null;
  const { reason } = await db
    .selectFrom("website_visits")
    .select("reason")
    .where("run_id", "=", run.id)
    .where("position", "=", 0)
    .executeTakeFirstOrThrow();
  const article = await db
    .selectFrom("web_pages")
    .select("id")
    .where("website_id", "=", website.id)
    .where("edition", "!=", "")
    .limit(1)
    .executeTakeFirst();
  return reason === "not_found" || (article === undefined && reason !== "listing") ? reason : null;
}
