/** Who may practice. Rounds, cards and suggestions are only ever read by the person that they belong to. */
import { coursePolicy, only, takesPart } from "#slices/courses/api.ts";

/** Students, and people who teach and want to try it. */
export const practicesInCourse = coursePolicy(
  "studies or teaches in the course",
  only(takesPart, "Observers of a course can't practice in it."),
);
