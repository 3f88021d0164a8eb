/**
 * Which revisions students may open. They keep access to an earlier one if they could open it while it was current, so
 * that what they cited still works, unless someone has withdrawn it. Drafts are for instructors only.
 */
import type { Kysely } from "kysely";
import { studentsSeeModule } from "#slices/courses/api.ts";
import { type Audience, isWider, wasReleasedSince } from "../contents/release.ts";
import { datesOf } from "../material/materials.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";

/** Whether students have been able to open the current revision. Call this before you replace or unpublish it. */
export async function shownSoFar(
  db: Kysely<MaterialsTables>,
  row: MaterialsTable,
  now: number,
): Promise<0 | 1> {
  if (row.revision_shown === 1) return 1;
  if (!wasReleasedSince(datesOf(row), row.revised_at ?? row.created_at, now)) return 0;
  return (await studentsSeeModule(db, { courseId: row.course_id, moduleId: row.module_id })) ? 1 : 0;
}

/**
 * Call this before you change a material's groups or prerequisites. If that lets more students in, it withdraws the
 * earlier revisions, which were locked for them. Returns whether the current revision still counts as shown.
 */
export async function shownToAudience(
  tx: Kysely<MaterialsTables>,
  row: MaterialsTable,
  next: Audience,
  now: number,
): Promise<0 | 1> {
  if (!isWider(next, await audienceOf(tx, row.id))) return shownSoFar(tx, row, now);
  await tx
    .updateTable("material_revisions")
    .set({ withdrawn: 1 })
    .where("material_id", "=", row.id)
    .execute();
  return 0;
}

async function audienceOf(db: Kysely<MaterialsTables>, materialId: string): Promise<Audience> {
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
