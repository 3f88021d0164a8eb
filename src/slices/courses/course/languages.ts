/** The language of a course's content, which decides how it's searched and how its scans are read. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { Language } from "#shared/languages.ts";
import type { CoursesTables } from "../tables.ts";

/** English if the course no longer exists. */
export async function courseLanguage(database: Database, courseId: string): Promise<Language> {
  const course = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select("language")
    .where("id", "=", courseId)
    .executeTakeFirst();
  return course?.language ?? "en";
}

/** The languages of the next `limit` courses after the id `after`, in the order of their ids. */
export async function courseLanguagesAfter(database: Database, after: string, limit: number) {
  const courses = await tablesOf<CoursesTables>(database)
    .selectFrom("courses")
    .select(["id", "language"])
    .where("id", ">", after)
    .orderBy("id")
    .limit(limit)
    .execute();
  return courses.map(({ id, language }) => ({ courseId: id, language: language ?? "en" }));
}
