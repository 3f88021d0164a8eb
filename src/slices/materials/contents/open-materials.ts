/** Which materials someone can open now, for other slices that know their ids. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Actor } from "#kernel/declare/actor.ts";
import { loadCourseAccess } from "#slices/courses/api.ts";
import { materialsAsSeen, seenModuleIds, viewerOf } from "../reading/viewing.ts";
import type { Material } from "../schema.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";

/**
 * The materials, from any course, that `actor` can open at `now`, by id. For search results, whose access hasn't been
 * checked yet.
 */
export async function openMaterials(
  database: Database,
  actor: Actor,
  { materialIds, now }: { readonly materialIds: readonly string[]; readonly now: number },
): Promise<ReadonlyMap<string, Material>> {
  if (materialIds.length === 0) return new Map();
  const rows = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .selectAll()
    .where("id", "in", materialIds)
    .where("removed_at", "is", null)
    .execute();
  const open = new Map<string, Material>();
  for (const courseId of new Set(rows.map((row) => row.course_id))) {
    const those = rows.filter((row) => row.course_id === courseId);
    for (const material of await seenOf(database, actor, courseId, those, now))
      if (material.locks.length === 0) open.set(material.materialId, material);
  }
  return open;
}

/** The materials of a course as `actor` sees them, without hidden ones. */
export async function seenOf(
  database: Database,
  actor: Actor,
  courseId: string,
  rows: readonly MaterialsTable[],
  now: number,
): Promise<Material[]> {
  const access = await loadCourseAccess(database, actor, courseId);
  if (access.kind === "outsider") return [];
  const viewer = viewerOf(actor, access);
  if (viewer.seesAll) return materialsAsSeen(database, viewer, rows, now);
  const modules = new Set(await seenModuleIds(database, courseId));
  return materialsAsSeen(
    database,
    viewer,
    rows.filter((row) => modules.has(row.module_id)),
    now,
  );
}

/** Those of `materialIds` that every student of the course can open now, whatever their group or progress. */
export async function openToAllStudents(
  database: Database,
  courseId: string,
  { materialIds, now }: { readonly materialIds: readonly string[]; readonly now: number },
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
  const newcomer = { seesAll: false, personId: null, boundBy: "all rules", isForGraders: true } as const;
  const seen = await materialsAsSeen(database, newcomer, asked, now);
  return new Set(seen.filter(({ locks }) => locks.length === 0).map(({ materialId }) => materialId));
}
