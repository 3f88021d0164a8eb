/** Tells the index the language of each course, which decides how its words are stemmed and its scans are read. */

import type { LoggedEvent } from "#kernel/declare/event.ts";
import type { SourceChange } from "#kernel/declare/indexed-source.ts";
import type { NodeDependencies } from "#kernel/declare/subscriber.ts";
import type { Language } from "#shared/languages.ts";
import {
  audienceOfCourse,
  audienceOfStaff,
  courseCopied,
  courseCreated,
  courseLanguage,
  courseLanguagesAfter,
  courseUpdated,
} from "#slices/courses/api.ts";

const coursesAtOnce = 200;

/** The events after which a course can have another language. */
export const languageEvents = [courseCreated, courseUpdated, courseCopied];

export async function indexLanguagesAfter(
  { services, read }: NodeDependencies,
  events: readonly LoggedEvent[],
) {
  const courseIds = events.flatMap((event) =>
    courseCreated.matches(event) || courseUpdated.matches(event) || courseCopied.matches(event)
      ? [event.data.courseId]
      : [],
  );
  for (const courseId of new Set(courseIds)) {
    const language = await read((database) => courseLanguage(database, courseId));
    await services.textIndex.apply(changesFor({ courseId, language }), null);
  }
}

export async function indexAllLanguages({ services, read }: NodeDependencies): Promise<void> {
  let after: string | undefined = "";
  while (after !== undefined) {
    const from: string = after;
    const courses = await read((database) => courseLanguagesAfter(database, from, coursesAtOnce));
    await services.textIndex.apply(courses.flatMap(changesFor), null);
    after = courses.at(-1)?.courseId;
  }
}

function changesFor({ courseId, language }: { courseId: string; language: Language }): SourceChange[] {
  const audiences = [audienceOfCourse(courseId), audienceOfStaff(courseId)];
  return audiences.map((audience) => ({ change: "language", audience, language }));
}
