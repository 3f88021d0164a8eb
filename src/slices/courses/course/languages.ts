/** The language of a course's content, which decides how it's searched and how its scans are read. */
import type { Language } from "#base/languages.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "../tables.ts";

/** English if the course no longer exists. */
export async function courseLanguage(database: Database, courseId: string): Promise<Language> {
  // All columns, because this one is missing during the upgrade that adds it.
  const course = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .selectAll()
    .where("id", "=", courseId)
    .executeTakeFirst();
  return course?.language ?? "en";
}

/** The languages of the next `limit` courses after the id `after`, in the order of their ids. */
export async function courseLanguagesAfter(database: Database, after: string, limit: number) {
  const courses = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .selectAll()
    .where("id", ">", after)
    .orderBy("id")
    .limit(limit)
    .execute();
  return courses.map(({ id, language }) => ({ courseId: id, language: language ?? "en" }));
}
