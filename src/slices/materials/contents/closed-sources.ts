/** What another slice has made from a material's file follows that material's rules, as they are now. */
import { hasCome } from "#base/time.ts";
import type { Viewing } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { loadCourseAccess, teaches } from "#slices/courses/api.ts";
import { audienceOf } from "../revisions/shown-revisions.ts";
import type { MaterialsTable, MaterialsTables } from "../tables.ts";
import { openMaterials, openToAllStudents } from "./open-materials.ts";

/** The materials that something was made from, and the hashes of its files. */
type Sources = Readonly<Record<"ids" | "hashes", readonly string[]>>;

/**
 * Returns a function that lists the closed materials among some of these sources: for staff, those that any student can't open.
 * A missing one is closed. A material that only has the same file counts if it's published, or has any rule.
 */
export async function loadClosedSources({ database, actor, now }: Viewing, courseId: string, all: Sources) {
  const db = tablesOf<MaterialsTables>(database);
  const rows = await db
    .selectFrom("materials")
    .selectAll()
    .where("course_id", "=", courseId)
    .where((where) =>
      where("id", "in", ["", ...new Set(all.ids)]).or("sha256", "in", ["none", ...new Set(all.hashes)]),
    )
    .orderBy("id")
    .execute();
  const question = { materialIds: rows.map(({ id }) => id), now };
  const open = teaches(await loadCourseAccess(database, actor, courseId))
    ? await openToAllStudents(database, courseId, question)
    : await openMaterials(database, actor, question);
  const offered = rows.filter((row) => row.removed_at === null && (row.published || row.publish_at !== null));
  const ruled = await gather(rows, async (row) => {
    if (offered.includes(row) || (row.publish_at ?? row.available_from ?? row.available_until) !== null)
      return [row];
    const { requiredIds, groupIds } = await audienceOf(db, row.id);
    return requiredIds.length + groupIds.length > 0 ? [row] : [];
  });

  function described(row: MaterialsTable | undefined) {
    const from = Math.max(row?.publish_at ?? 0, row?.available_from ?? 0);
    const isDated = row !== undefined && offered.includes(row) && !hasCome(from, now);
    return { title: row?.title ?? "", isDeleted: row?.removed_at !== null, until: isDated ? from : null };
  }

  return ({ ids, hashes }: Sources) => {
    const sameFiles = hashes.flatMap((hash) => {
      const same = ruled.filter((row) => row.sha256 === hash).map(({ id }) => id);
      return same.some((id) => open.has(id)) ? [] : same;
    });
    return [...new Set([...ids, ...sameFiles])]
      .filter((id) => !open.has(id))
      .map((id) => described(rows.find((row) => row.id === id)));
  };
}
