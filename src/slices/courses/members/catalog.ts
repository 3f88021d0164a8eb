/** What a catalog needs: the courses that take students, and a way in without a code. */
import { sql } from "kysely";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Step } from "#kernel/declare/step.ts";
import { courseNameOf } from "../course/courses.ts";
import type { CourseName } from "../schema.ts";
import type { CoursesTables } from "../tables.ts";
import { enrol, enrolmentEndedRefusal, findEnrolment } from "./enrolments.ts";

export interface RunningCourse extends CourseName {
  /** The same in each term. */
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
    .where("published", "=", 1)
    .where("staged", "=", 0)
    .where("archived_at", "is", null)
    .where("trashed_at", "is", null)
    .where((each) => each.or([each("last_day", "is", null), each("last_day", ">=", today)]))
    .orderBy("courses.id", "desc")
    .limit(limit)
    .execute();
  return rows.map((row) => ({ ...courseNameOf(row), codeKey: row.code_key, summary: row.summary }));
}

/** Enrolls someone as a student, unless they are in the course. Refuses with `enrolment_ended` or `course_full`. */
export async function joinFromCatalog(
  step: Pick<Step<never>, "now" | "newId" | "emit"> & { readonly tx: Database },
  { courseId, personId }: { readonly courseId: string; readonly personId: string },
): Promise<void> {
  const writing = { now: step.now, newId: step.newId, emit: step.emit, tx: tablesOf<CoursesTables>(step.tx) };
  const known = await findEnrolment(writing.tx, courseId, personId);
  if (known?.ended_at != null) throw enrolmentEndedRefusal();
  if (known === null)
    await enrol(writing, { courseId, personId, role: "student", origin: "catalog", by: personId });
}
