/** How a run begins, finds addresses and ends. */
import type { JobType } from "#kernel/declare/job.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { RunCounts, RunMode, VisitReason, WebsiteRun } from "../schema.ts";
import { inLibrary, type WebsiteRunsTable, type WebsitesTable, type WebsitesTables } from "../tables.ts";
import { changeWebsite, type Db, keptWebsites, nextRunAt } from "../website/websites.ts";

/** Refers to the crawl job by its name. Importing the job would be circular, because its file imports this one. */
export const crawlType: JobType<{ runId: string }> = { name: "websites.crawl" };

/** Visits that one step adds or deletes. */
export const visitsAtOnce = 300;

const noCounts: RunCounts = { new: 0, changed: 0, removed: 0, failed: 0, skipped: 0, unchanged: 0 };

export interface OpenRun {
  readonly run: WebsiteRunsTable;
  readonly website: WebsitesTable;
}

export async function lastRunOf(db: Db, website: WebsitesTable): Promise<WebsiteRunsTable | undefined> {
  if (website.last_run_id === null) return undefined;
  return db.selectFrom("website_runs").selectAll().where("id", "=", website.last_run_id).executeTakeFirst();
}

/** Null if the run has ended, or its website was removed. */
export async function openRun(db: Db, runId: string): Promise<OpenRun | null> {
  const run = await db.selectFrom("website_runs").selectAll().where("id", "=", runId).executeTakeFirst();
  if (run === undefined || run.ended_at !== null) return null;
  const website = await keptWebsites(db).where("id", "=", run.website_id).executeTakeFirst();
  return website === undefined ? null : { run, website };
}

/** Does nothing while the website has a run. Returns whether it started one. */
export async function startRun(
  step: Step<WebsitesTables>,
  website: WebsitesTable,
  wanted: Exclude<RunMode, "library">,
): Promise<boolean> {
  const { tx, now, newId } = step;
  if ((await lastRunOf(tx, website))?.ended_at === null) return false;
  const run: WebsiteRunsTable = {
    id: newId(),
    course_id: website.course_id,
    website_id: website.id,
    mode: website.library_id === null ? wanted : "library",
    start_url: website.url,
    addresses: 0,
    is_cut: false,
    counts: noCounts,
    problem: null,
    started_at: now,
    ended_at: null,
  };
  await tx.insertInto("website_runs").values(run).execute();
  if (run.mode === "fetch") await addVisits(step, run, [website.url]);
  await changeWebsite(tx, website.id, { last_run_id: run.id, next_run_at: null });
  await enqueueCrawl(step, run);
  return true;
}

export async function enqueueCrawl({ enqueue }: Step<WebsitesTables>, run: WebsiteRunsTable): Promise<void> {
  await enqueue(crawlType, { runId: run.id }, run.course_id === inLibrary ? {} : { courseId: run.course_id });
}

export async function changeRun(tx: Db, id: string, changes: Partial<WebsiteRunsTable>): Promise<void> {
  await tx.updateTable("website_runs").set(changes).where("id", "=", id).execute();
}

/** Queues at most `visitsAtOnce` addresses. */
export async function addVisits(
  { tx, newId }: Step<WebsitesTables>,
  run: WebsiteRunsTable,
  urls: readonly string[],
): Promise<void> {
  const waiting = { course_id: run.course_id, run_id: run.id, outcome: null, reason: null, detail: "" };
  await tx
    .insertInto("website_visits")
    .values(urls.map((url, at) => ({ ...waiting, id: newId(), position: run.addresses + at, url })))
    .execute();
  await changeRun(tx, run.id, { addresses: run.addresses + urls.length });
}

/** Plans the next run. One that was planned in the meantime, because the library changed, stays. */
export async function endRun(
  { tx, now }: Step<WebsitesTables>,
  { run, website }: OpenRun,
  problem: VisitReason | null,
): Promise<void> {
  await changeRun(tx, run.id, { ended_at: now, problem });
  const origin =
    website.library_id === null
      ? undefined
      : await keptWebsites(tx).where("id", "=", website.library_id).executeTakeFirst();
  const checkedAt = run.mode === "fetch" && problem === null ? now : (origin ?? website).checked_at;
  const endedAt = run.mode === "reprocess" ? (checkedAt ?? now) : now;
  await changeWebsite(tx, website.id, {
    checked_at: checkedAt,
    next_run_at: website.next_run_at ?? nextRunAt(website, { endedAt, hasFailed: problem !== null }),
    ...(origin && { kind: origin.kind, title: website.title || origin.title, pages_max: origin.pages_max }),
  });
  if (website.course_id === inLibrary)
    await tx.updateTable("websites").set({ next_run_at: now }).where("library_id", "=", website.id).execute();
}

/** Deletes a part of the oldest run, if there are more than `kept`. Returns whether there was one. */
export async function dropOldRun(tx: Db, websiteId: string, kept: number): Promise<boolean> {
  const runs = await tx
    .selectFrom("website_runs")
    .select("id")
    .where("website_id", "=", websiteId)
    .orderBy("id")
    .execute();
  const [oldest] = runs;
  if (oldest === undefined || runs.length <= kept) return false;
  const visits = tx
    .selectFrom("website_visits")
    .select("id")
    .where("run_id", "=", oldest.id)
    .limit(visitsAtOnce);
  const { numDeletedRows } = await tx
    .deleteFrom("website_visits")
    .where("id", "in", visits)
    .executeTakeFirstOrThrow();
  if (numDeletedRows < visitsAtOnce)
    await tx.deleteFrom("website_runs").where("id", "=", oldest.id).execute();
  return true;
}

export function shownRun(run: WebsiteRunsTable): WebsiteRun {
  return {
    runId: run.id,
    mode: run.mode,
    problem: run.problem,
    addresses: run.addresses,
    isCut: run.is_cut,
    counts: run.counts,
    startedAt: run.started_at,
    endedAt: run.ended_at,
  };
}
