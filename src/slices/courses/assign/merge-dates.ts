/** Two accounts of one person can each have their own dates for an activity. A merge must not make the work of either late. */

import type { Dates } from "#contributions/assigned.ts";
import { workProgress } from "#contributions/work-limits.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { decideDates } from "./dates.ts";
import type { AssignStep } from "./keep-work.ts";
import { datesOfAssignee } from "./rows.ts";
import type { AssignTables } from "./tables.ts";

/** Where both accounts are named, the kept one gets the earlier opening and the later deadlines. */
export async function uniteOwnDates(
  { tx: database, slices }: AssignStep,
  { from, into }: AccountMerge,
): Promise<void> {
  const tx = tablesOf<AssignTables>(database);
  const rows = await tx
    .selectFrom("assignees")
    .selectAll()
    .where("assignee_id", "in", [from, into])
    .execute();
  for (const [id, both] of Map.groupBy(rows, (row) => row.activity_id)) {
    const kept = both.find((row) => row.assignee_id === into);
    if (kept === undefined || both.length < 2) continue;
    const main = await workProgress
      .of(slices)[0]
      ?.mainDates({ database, slices }, kept.course_id, id, { inTrash: true });
    const all = both.map(datesOfAssignee);
    const united = decideDates(main ?? {}, all);
    // A date that neither has of their own goes on following the activity's.
    const own = (name: keyof Dates) => (all.every((dates) => dates[name] === null) ? null : united[name]);
    await tx
      .updateTable("assignees")
      .set({ opens_at: own("opensAt"), due_at: own("dueAt"), closes_at: own("closesAt") })
      .where("id", "=", kept.id)
      .execute();
  }
}
