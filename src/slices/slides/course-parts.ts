import { courseParts } from "#contributions/parts.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { SlidesTables } from "./tables.ts";

/** The app keeps the tab out of the course's menu until it's used. */
export const slidesParts = courseParts(async (database, courseId) => {
  const first = await tablesOf<SlidesTables>(database)
    .selectFrom("slide_decks")
    .select("course_id")
    .where("course_id", "=", courseId)
    .where("removed_at", "is", null)
    .limit(1)
    .executeTakeFirst();
  return { slides: first !== undefined && "staff" };
});
