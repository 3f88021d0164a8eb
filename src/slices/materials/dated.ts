/** The dates of materials in a period, as someone sees them. For calendars. */

import type { CalendarQuestion, DatedThing } from "#contributions/calendar.ts";
import { tablesOf } from "#engines/store/port.ts";
import { seenOf } from "./contents/open-materials.ts";
import type { MaterialsTable, MaterialsTables } from "./tables.ts";

/** Materials of these courses that open or close between `from` and `to`. Drafts without a date never do. */
export async function datedMaterials({
  database,
  actor,
  courses,
  from,
  to,
  limit,
  now,
}: CalendarQuestion): Promise<DatedThing[]> {
  const courseIds = courses.map(({ courseId }) => courseId);
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "in", courseIds)
    .where("removed_at", "is", null)
    .where((each) =>
      each.or(
        (["publish_at", "available_from", "available_until"] as const).map((column) =>
          each.and([each(column, ">=", from), each(column, "<", to)]),
        ),
      ),
    )
    .orderBy("id")
    .limit(limit)
    .execute();
  const dated: DatedThing[] = [];
  const byId = new Map(rows.map((row) => [row.id, row]));
  for (const material of await seenOf(database, actor, rows, now)) {
    const row = byId.get(material.materialId);
    // Materials for other groups don't open or close for this person.
    if (row === undefined || material.locks.some(({ kind }) => kind === "group")) continue;
    dated.push({
      id: row.id,
      courseId: row.course_id,
      title: row.title,
      isDraft: material.state !== "published",
      dates: { available: opensAt(row), until: row.available_until },
      version: row.version,
      updatedAt: row.updated_at,
    });
  }
  return dated;
}

/** When students can open it. For a draft, that is when it publishes itself. */
function opensAt({ published, publish_at, available_from }: MaterialsTable): number | null {
  if (published || publish_at === null) return available_from;
  return Math.max(publish_at, available_from ?? publish_at);
}
