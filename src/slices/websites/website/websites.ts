/** The rows of websites, and when they are checked. */
import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CheckInterval } from "../schema.ts";
import type { WebsitesTable, WebsitesTables } from "../tables.ts";

export type Db = Kysely<WebsitesTables>;

/** The websites that haven't been removed. */
export function keptWebsites(database: Database) {
  return tablesOf<WebsitesTables>(database)
    .selectFrom("websites")
    .selectAll()
    .where("removed_at", "is", null);
}

export async function changeWebsite(tx: Db, id: string, changes: Partial<WebsitesTable>): Promise<void> {
  await tx.updateTable("websites").set(changes).where("id", "=", id).execute();
}

export function titleOf({ title, url }: Pick<WebsitesTable, "title" | "url">): string {
  return title || new URL(url).host;
}

const daysByInterval: Readonly<Record<CheckInterval, number | null>> = {
  daily: 1,
  weekly: 7,
  monthly: 30,
  never: null,
};

/** When to check next after a run. A website from the library follows the library's runs instead. */
export function nextRunAt(
  { check_interval, library_id }: Pick<WebsitesTable, "check_interval" | "library_id">,
  { endedAt, hasFailed }: { readonly endedAt: number; readonly hasFailed: boolean },
): number | null {
  const days = daysByInterval[check_interval];
  return days === null || library_id !== null ? null : endedAt + (hasFailed ? 1 : days) * dayMs;
}
