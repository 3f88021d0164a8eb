/**
 * Which revisions students may open. They keep access to an earlier one if they could open it while it was current, so
 * that what they cited still works, unless someone has withdrawn it. Drafts are for instructors only.
 */
import type { Kysely } from "kysely";
import { studentsSeeModule } from "#slices/courses/api.ts";
import { wasReleasedSince } from "../contents/release.ts";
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
