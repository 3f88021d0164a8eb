/** Saves what a visit found, and decides what that means: new, changed, removed. It's one step, so it counts once. */
import type { Step } from "#kernel/declare/step.ts";
import { pageAdded, pageChanged, pageRemoved } from "../events.ts";
import { dropPage, type PageHead, pageFacts, pageHeads, rawCopies } from "../pages/pages.ts";
import type { VisitOutcome } from "../schema.ts";
import { inLibrary, type WebPagesTable, type WebsitesTables, type WebsiteVisitsTable } from "../tables.ts";
import { changeWebsite, type Db } from "../website/websites.ts";
import type { Finding, Visit } from "./finding.ts";
import { changeRun } from "./runs.ts";

type Result = Pick<WebsiteVisitsTable, "reason" | "detail"> & { readonly outcome: VisitOutcome };
type Found = Extract<Finding, { is: "found" }>;

export async function recordVisit(
  step: Step<WebsitesTables>,
  visiting: Visit,
  finding: Finding,
): Promise<void> {
  const { tx } = step;
  const { website, run, visit } = visiting;
  const saved = await pageHeads(tx)
    .where("website_id", "=", website.id)
    .where("url", "=", visit.url)
    .executeTakeFirst();
  if (finding.is === "gone" && saved !== undefined) await dropPage(step, saved);
  const result: Result =
    finding.is === "found"
      ? await savePage(step, visiting, finding, saved)
      : { outcome: outcomeWithoutPage(finding, saved), reason: finding.reason, detail: finding.detail ?? "" };
  await tx.updateTable("website_visits").set(result).where("id", "=", visit.id).execute();
  const counts = { ...run.counts };
  counts[result.outcome]++;
  await changeRun(tx, run.id, { counts });
  if (finding.is !== "found" || visit.url !== website.url || run.mode !== "fetch") return;
  const { kind, content } = finding;
  await changeRun(tx, run.id, { start_url: content.final_url });
  await changeWebsite(tx, website.id, {
    kind: kind === "sitemap" || kind === "feed" ? kind : website.kind,
    title: website.title || content.title,
  });
}

function outcomeWithoutPage(finding: Exclude<Finding, Found>, saved: PageHead | undefined): VisitOutcome {
  if (finding.is === "failed") return "failed";
  if (saved?.edition) return "removed";
  // A broken link is worth an instructor's attention.
  return finding.reason === "not_found" ? "failed" : "skipped";
}

async function savePage(
  step: Step<WebsitesTables>,
  visiting: Visit,
  { content, fetchedAt, reason }: Found,
  saved: PageHead | undefined,
): Promise<Result> {
  const { website, run, visit } = visiting;
  const original = await originalOf(step.tx, visiting, content.fingerprint);
  const page: WebPagesTable = {
    ...content,
    ...(original !== undefined && { text: "", fingerprint: "", edition: "" }),
    id: saved?.id ?? step.newId(),
    course_id: website.course_id,
    website_id: website.id,
    url: visit.url,
    run_id: run.id,
    fetched_at: fetchedAt ?? step.now,
  };
  const { text: _text, ...head } = page;
  const before = saved?.edition ?? "";
  if (saved === undefined) await rawCopies.insert(step, page);
  else await rawCopies.update(step, saved, before === page.edition ? head : page);
  const why: Omit<Result, "outcome"> =
    original === undefined ? { reason, detail: "" } : { reason: "duplicate", detail: original };
  if (before === page.edition) return { outcome: before === "" ? "skipped" : "unchanged", ...why };
  if (page.edition === "") {
    step.emit(pageRemoved, pageFacts(page));
    return { outcome: "removed", ...why };
  }
  if (before === "") step.emit(pageAdded, pageFacts(page));
  else step.emit(pageChanged, pageFacts(page));
  return { outcome: before === "" ? "new" : "changed", ...why };
}

/**
 * The address of a page with the same words: one that this run has already seen, or one of another website in the course.
 * An older page of the same website doesn't count, because it may have moved here.
 */
async function originalOf(db: Db, { website, run }: Visit, fingerprint: string): Promise<string | undefined> {
  if (fingerprint === "") return undefined;
  const same = await db
    .selectFrom("web_pages as page")
    .innerJoin("websites", "websites.id", "page.website_id")
    .select(["page.final_url as url", "page.run_id as runId", "page.website_id as websiteId"])
    .where("page.course_id", "=", website.course_id)
    .where("page.fingerprint", "=", fingerprint)
    .where("websites.removed_at", "is", null)
    .execute();
  // Each website of the library must be complete, because a course may add only that one.
  const isInCourse = website.course_id !== inLibrary;
  return same.find(({ runId, websiteId }) => runId === run.id || (isInCourse && websiteId !== website.id))
    ?.url;
}
