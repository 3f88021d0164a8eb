/** A course's content can be in another language than the app around it. */
import { useContext } from "react";
import { directionOf } from "../../../../src/base/languages.ts";
import { CourseContext } from "./course-context.ts";

/** The attributes for an element with content, so that it's hyphenated, aligned and read aloud correctly. */
export function useContentLanguage(): { readonly lang?: string; readonly dir: "ltr" | "rtl" | "auto" } {
  const course = useContext(CourseContext);
  return course === null ? { dir: "auto" } : { lang: course.language, dir: directionOf(course.language) };
}
