/** What a catalog needs: the courses that take students. */
import { sql } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { courseNameOf } from "../course/courses.ts";
import type { CourseName } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";

export interface RunningCourse extends CourseName {
  /** The normalized course code, which is the same in each term. */
  readonly codeKey: string;
  /** The beginning of its description, in Markdown. */
  readonly summary: string;
}

/** Published courses that aren't archived and whose term isn't over, newest first. Without `ids`, of the whole school. */
export async function runningCourses(
  database: Database,
  { ids, now, limit }: { readonly ids?: readonly string[]; readonly now: number; readonly limit: number },
): Promise<RunningCourse[]> {
  if (ids?.length === 0) return [];
  const today = new Date(now).toISOString().slice(0, 10);
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .leftJoin("terms", "terms.name_key", "courses.term_key")
    .select([
      "courses.id",
      "code",
      "code_key",
      "term",
      "title",
      sql<string>`substr(summary, 1, 600)`.as("summary"),
    ])
    .$if(ids !== undefined, (select) => select.where("courses.id", "in", ids ?? []))
    .where("published", "=", true)
    .where("staged", "=", false)
    .where("archived_at", "is", null)
    .where("trashed_at", "is", null)
    .where((each) => each.or([each("last_day", "is", null), each("last_day", ">=", today)]))
    .orderBy("courses.id", "desc")
    .limit(limit)
    .execute();
  return rows.map((row) => ({ ...courseNameOf(row), codeKey: row.code_key, summary: row.summary }));
}
