/** Websites as the API shows them. */
import { present } from "#base/assert.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { type InPlace, mayChange, seesRuns } from "../policy.ts";
import { shownRun } from "../runs/runs.ts";
import type { Website } from "../schema.ts";
import type { WebsitesTable } from "../tables.ts";
import { type Db, keptWebsites, titleOf } from "./websites.ts";

interface Viewer {
  readonly actor: Actor;
  readonly found: InPlace;
}

/** All rows must belong to the course, or the library, that the policy has checked (`found`). */
export async function showWebsites(
  db: Db,
  { actor, found }: Viewer,
  rows: readonly WebsitesTable[],
): Promise<Website[]> {
  if (rows.length === 0) return [];
  const counted = await db
    .selectFrom("web_pages")
    .select((each) => ["website_id", each.fn.countAll<number>().as("pages")])
    .where(
      "website_id",
      "in",
      rows.map(({ id }) => id),
    )
    .where("edition", "!=", "")
    .groupBy("website_id")
    .execute();
  const runIds = seesRuns(found) ? rows.flatMap((row) => row.last_run_id ?? []) : [];
  const runs =
    runIds.length === 0
      ? []
      : await db.selectFrom("website_runs").selectAll().where("id", "in", runIds).execute();
  return rows.map((website) => {
    const run = runs.find(({ id }) => id === website.last_run_id);
    return {
      websiteId: website.id,
      courseId: website.course_id || null,
      libraryId: website.library_id,
      url: website.url,
      kind: website.kind,
      title: titleOf(website),
      interval: website.check_interval,
      pagesMax: website.pages_max,
      pages: Number(counted.find((each) => each.website_id === website.id)?.pages ?? 0),
      checkedAt: website.checked_at,
      nextRunAt: website.next_run_at,
      mayChange: mayChange(actor, { ...found, website }),
      lastRun: run === undefined ? null : shownRun(run),
    };
  });
}

/** One website as it is now. */
export async function showWebsite(db: Db, viewer: Viewer, websiteId: string): Promise<Website> {
  const rows = await keptWebsites(db).where("id", "=", websiteId).execute();
  return present((await showWebsites(db, viewer, rows))[0], "the website exists");
}
