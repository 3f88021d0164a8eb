/**
 * Which revisions students may open. They keep access to an earlier one if we know that they could open it while it was
 * current, so that their links still work. If we can't tell, it is hidden until an instructor shows it.
 */
import type { Kysely } from "kysely";
import { studentsSeeModule } from "#slices/courses/api.ts";
import { type Audience, isReleasedAt, isWider, wasReleasedSince } from "../contents/release.ts";
import { datesOf } from "../material/materials.ts";
import { type MaterialsTable, type MaterialsTables, type WasShown, wasShown } from "../tables.ts";

/** Whether students have been able to open the current revision. Call this before you replace or unpublish it. */
export async function shownSoFar(
  db: Kysely<MaterialsTables>,
  row: MaterialsTable,
  now: number,
): Promise<WasShown> {
  const dates = datesOf(row);
  if (
    row.revision_shown === wasShown.yes ||
    !wasReleasedSince(dates, row.revised_at, now) ||
    !(await studentsSeeModule(db, { courseId: row.course_id, moduleId: row.module_id }))
  )
    return row.revision_shown;
  // After the end date, we can't tell whether it was published in time, or for whom.
  return isReleasedAt(dates, now) ? wasShown.yes : wasShown.maybe;
}

/**
 * Call this before you change a material's groups or prerequisites. If that lets more students in, it hides what was
 * locked for them. Returns whether the current revision still counts as shown.
 */
export async function shownToAudience(
  tx: Kysely<MaterialsTables>,
  row: MaterialsTable,
  next: Audience,
  now: number,
): Promise<WasShown> {
  if (!isWider(next, await audienceOf(tx, row.id))) return shownSoFar(tx, row, now);
  await hideFromNewReaders(tx, row.id);
  return wasShown.no;
}

/**
 * Withdraws the earlier revisions when a material opens to more students. That other students could read them doesn't mean the
 * new ones may.
 */
async function hideFromNewReaders(tx: Kysely<MaterialsTables>, materialId: string): Promise<void> {
  await tx
    .updateTable("material_revisions")
    .set({ withdrawn: true })
    .where("material_id", "=", materialId)
    .where("shown", "=", wasShown.yes)
    .where("withdrawn", "=", false)
    .execute();
  await tx
    .updateTable("materials")
    .set({ revision_shown: wasShown.no })
    .where("id", "=", materialId)
    .where("revision_shown", "=", wasShown.yes)
    .execute();
}

/** Who its rules let in now. */
export async function audienceOf(db: Kysely<MaterialsTables>, materialId: string): Promise<Audience> {
  const required = await db
    .selectFrom("material_prerequisites")
    .select("required_id")
    .where("material_id", "=", materialId)
    .execute();
  const groups = await db
    .selectFrom("material_groups")
    .select("group_id")
    .where("material_id", "=", materialId)
    .execute();
  return {
    requiredIds: required.map(({ required_id }) => required_id),
    groupIds: groups.map(({ group_id }) => group_id),
  };
}
