/** What another slice has made from a material's file follows that material's rules, as they are now. */
import { hasCome } from "#base/time.ts";
import type { Viewing } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { audienceOf } from "../revisions/shown-revisions.ts";
import type { MaterialsTables } from "../tables.ts";
import { openMaterials, openToAllStudents } from "./open-materials.ts";

/** The materials that something was made from, and the hashes of its files. */
type Sources = Readonly<Record<"ids" | "hashes", readonly string[]>>;

/** These materials, and those that have or had one of these files. `hashes` are those of all its revisions. */
export async function materialsWithFiles(database: Database, courseId: string, { ids, hashes }: Sources) {
  const db = tablesOf<MaterialsTables>(database);
  const files = ["none", ...new Set(hashes)];
  const earlier = await db
    .selectFrom("material_revisions")
    .select(["material_id", "sha256"])
    .where("sha256", "in", files)
    .execute();
  const known = new Set(["", ...ids, ...earlier.map((row) => row.material_id)]);
  const rows = await db
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "=", courseId)
    .where((where) => where("id", "in", [...known]).or("sha256", "in", files))
    .orderBy("id")
    .execute();
  return gather(rows, async (row) => {
    const { requiredIds, groupIds } = await audienceOf(db, row.id);
    const isDated = (row.publish_at ?? row.available_from ?? row.available_until) !== null;
    const revisions = [row, ...earlier.filter((each) => each.material_id === row.id)];
    return [
      {
        ...row,
        hashes: revisions.map((each) => each.sha256),
        hasRules: isDated || requiredIds.length + groupIds.length > 0,
      },
    ];
  });
}

/**
 * Returns a function that lists the closed materials among some of these sources: for staff, those that any student can't open.
 * A missing one is closed. A material that only has the same file counts if it's published or scheduled, or has dates, prerequisites or groups.
 */
export async function loadClosedSources(
  { database, actor, now, slices }: Viewing,
  courseId: string,
  all: Sources,
) {
  const rows = await materialsWithFiles(database, courseId, all);
  const question = { materialIds: rows.map(({ id }) => id), now, slices };
  const open = teaches(await loadCourseAccess(database, actor, courseId))
    ? await openToAllStudents(database, courseId, question)
    : await openMaterials(database, actor, question);
  const offered = rows.filter((row) => row.removed_at === null && (row.published || row.publish_at !== null));
  const ruled = rows.filter((row) => offered.includes(row) || row.hasRules);

  function described(row: (typeof rows)[number] | undefined) {
    const from = Math.max(row?.published ? 0 : (row?.publish_at ?? 0), row?.available_from ?? 0);
    const isDated = row !== undefined && offered.includes(row) && !hasCome(from, now);
    return { title: row?.title ?? "", isDeleted: row?.removed_at !== null, until: isDated ? from : null };
  }

  return ({ ids, hashes }: Sources) => {
    const sameFiles = hashes.flatMap((hash) => {
      const same = ruled.filter((row) => row.hashes.includes(hash));
      return same.some((row) => row.sha256 === hash && open.has(row.id)) ? [] : same.map(({ id }) => id);
    });
    return [...new Set([...ids, ...sameFiles])]
      .filter((id) => !open.has(id))
      .map((id) => described(rows.find((row) => row.id === id)));
  };
}
