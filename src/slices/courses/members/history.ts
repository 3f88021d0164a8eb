/** Who took which course and when, across terms. Courses with the same code are the same course in different terms. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "../tables.ts";

export interface CourseOffering {
  /** The code, however it is spelled. */
  readonly codeKey: string;
  /** The start of its term's first day and the end of its last, in milliseconds UTC. Null if the term has no dates. */
  readonly term: { readonly from: number; readonly until: number } | null;
  readonly archivedAt: number | null;
}

/** Null if the course no longer exists. */
export async function courseOffering(database: Database, courseId: string): Promise<CourseOffering | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .leftJoin("terms", "terms.name_key", "courses.term_key")
    .select(["code_key", "archived_at", "first_day", "last_day"])
    .where("courses.id", "=", courseId)
    .executeTakeFirst();
  if (row === undefined) return null;
  const { first_day: first, last_day: last } = row;
  return {
    codeKey: row.code_key,
    term: first === null ? null : { from: Date.parse(first), until: Date.parse(`${last}T24:00Z`) },
    archivedAt: row.archived_at,
  };
}

export interface StudentEnrollment {
  readonly personId: string;
  readonly since: number;
  /** Null if they are still enrolled. */
  readonly leftAt: number | null;
  /** In how many other terms they had joined this course before. */
  readonly earlierAttempts: number;
}

/** Everyone who is or was a student of the course. */
export async function studentEnrollments(database: Database, courseId: string): Promise<StudentEnrollment[]> {
  const db = tablesOf<CoursesTables>(database);
  const rows = await db
    .selectFrom("enrollments")
    .select(["person_id as personId", "since", "ended_at as leftAt"])
    .where("course_id", "=", courseId)
    .where("role", "=", "student")
    .orderBy("id")
    .execute();
  const others = await db
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["person_id", "since"])
    .where("code_key", "in", db.selectFrom("courses").select("code_key").where("id", "=", courseId))
    .where("course_id", "!=", courseId)
    .where("role", "=", "student")
    .where(
      "person_id",
      "in",
      db.selectFrom("enrollments").select("person_id").where("course_id", "=", courseId),
    )
    .execute();
  const byPerson = Map.groupBy(others, ({ person_id }) => person_id);
  return rows.map((row) => ({
    ...row,
    earlierAttempts: (byPerson.get(row.personId) ?? []).filter(({ since }) => since < row.since).length,
  }));
}

export interface TakenCourse {
  readonly personId: string;
  readonly courseId: string;
  readonly codeKey: string;
  readonly title: string;
  readonly since: number;
}

/** The published courses that these people take or have taken without leaving, by when they joined. */
export async function coursesTakenBy(
  database: Database,
  personIds: readonly string[],
): Promise<TakenCourse[]> {
  if (personIds.length === 0) return [];
  return tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .innerJoin("courses", "courses.id", "enrollments.course_id")
    .select(["person_id as personId", "course_id as courseId", "code_key as codeKey", "title", "since"])
    .where("person_id", "in", personIds)
    .where("role", "=", "student")
    .where("ended_at", "is", null)
    .where("published", "=", true)
    .where("trashed_at", "is", null)
    .orderBy("since")
    .orderBy("enrollments.id")
    .execute();
}

/** The next ids after `after` of people who are or were in any course, in order. */
export async function enrolledPeopleAfter(
  database: Database,
  after: string,
  limit: number,
): Promise<string[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("enrollments")
    .select("person_id")
    .distinct()
    .where("person_id", ">", after)
    .orderBy("person_id")
    .limit(limit)
    .execute();
  return rows.map(({ person_id }) => person_id);
}
