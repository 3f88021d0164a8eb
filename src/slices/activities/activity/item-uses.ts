/** Which work asks questions of the bank, whatever its kind. */

import type { ItemUse } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import { gather } from "#kernel/contributions/point.ts";
import { activityKind } from "../kind.ts";
import { allActivitiesIn } from "./rows.ts";

/**
 * All work in a course that asks questions of the bank, drafts included. Work in the trash reserves its questions while students
 * could take it once it's restored. If it never closes, it pauses no other work, because that would be for good.
 */
export async function loadItemUses({ database, slices, now }: Looking, courseId: string): Promise<ItemUse[]> {
  const uses = await gather(
    activityKind.of(slices),
    async ({ questions }) => (await questions?.(database, { courseId, now })) ?? [],
  );
  const activities = uses.length === 0 ? [] : await allActivitiesIn(database, [courseId]);
  const trash = activities.filter((row) => row.deleted_at !== null);
  return uses.flatMap((use) => {
    const deleted = trash.find(({ id }) => id === use.id);
    if (deleted === undefined) return use;
    if (!deleted.published || use.pendingSince === null) return [];
    return deleted.closes_at === null || deleted.closes_at < (deleted.copied_at ?? 0)
      ? { ...use, pendingSince: null }
      : use;
  });
}
