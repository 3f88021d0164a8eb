import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { MaterialsTables } from "../tables.ts";

/** Locked materials count too, because students see them in the list. */
export const materialParts = courseParts(async (database, courseId) => {
  const material = await tablesOf<MaterialsTables>(database)
    .selectFrom("materials")
    .select("id")
    .where("course_id", "=", courseId)
    .where("published", "=", true)
    .where("removed_at", "is", null)
    .limit(1)
    .executeTakeFirst();
  return { materials: material !== undefined };
});
