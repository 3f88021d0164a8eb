/** Which materials someone can open now, for other slices that know their ids. */
import type { Time } from "#base/time.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { loadAccessByCourse } from "#slices/courses/api.ts";
import { materialsAsSeen, seenModuleIds, type Viewer, viewerOf } from "../reading/viewing.ts";
import type { Material } from "../schema.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";

type Question = Pick<Viewer, "slices"> & { readonly materialIds: readonly string[]; readonly now: Time };

/**
 * The materials, from any course, that `actor` can open at `now`, by id. For search results, whose access hasn't been
 * checked yet.
 */
export async function openMaterials(
  database: Database,
  actor: Actor,
  { materialIds, now, slices }: Question,
): Promise<ReadonlyMap<string, Material>> {
  if (materialIds.length === 0) return new Map();
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .selectAll()
    .where("id", "in", materialIds)
    .where("removed_at", "is", null)
    .execute();
  const open = (await seenOf(database, actor, rows, now, slices)).filter(({ locks }) => locks.length === 0);
  return new Map(open.map((material) => [material.materialId, material]));
}

/** Materials of any courses as `actor` sees them, course by course and without hidden ones. */
export async function seenOf(
  database: Database,
  actor: Actor,
  rows: readonly MaterialsTable[],
  now: Time,
  slices?: Viewer["slices"],
): Promise<Material[]> {
  const courses = Map.groupBy(rows, (row) => row.course_id);
  const courseIds = [...courses.keys()];
  const accessByCourse = await loadAccessByCourse(database, actor, courseIds);
  // Courses that the actor sees in the same way are loaded together.
  const views = new Map<string, { viewer: Viewer; shown: MaterialsTable[] }>();
  for (const [courseId, ofCourse] of courses) {
    const access = accessByCourse.get(courseId);
    if (access === undefined || access.kind === "outsider") continue;
    const viewer = viewerOf(actor, access);
    const modules = viewer.seesAll ? null : new Set(await seenModuleIds(database, courseId));
    const shown = ofCourse.filter((row) => modules === null || modules.has(row.module_id));
    const key = JSON.stringify(viewer);
    views.set(key, { viewer, shown: [...(views.get(key)?.shown ?? []), ...shown] });
  }
  const seen: Material[] = [];
  for (const { viewer, shown } of views.values())
    seen.push(...(await materialsAsSeen(database, { ...viewer, slices }, shown, now)));
  return seen.sort((one, other) => courseIds.indexOf(one.courseId) - courseIds.indexOf(other.courseId));
}

/** Those of `materialIds` that every student of the course can open now, whatever their group or progress. */
export async function openToAllStudents(
  database: Database,
  courseId: string,
  { materialIds, now, slices }: Question,
): Promise<ReadonlySet<string>> {
  if (materialIds.length === 0) return new Set();
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .execute();
  const modules = new Set(await seenModuleIds(database, courseId));
  const asked = rows.filter((row) => materialIds.includes(row.id) && modules.has(row.module_id));
  const newcomer = {
    seesAll: false,
    personId: null,
    boundBy: "all rules",
    isForGraders: true,
    slices,
  } as const;
  const seen = await materialsAsSeen(database, newcomer, asked, now);
  return new Set(seen.filter(({ locks }) => locks.length === 0).map(({ materialId }) => materialId));
}
