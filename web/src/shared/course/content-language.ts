/** A course's content can be in another language than the app around it. */
import { createContext, useContext } from "react";
import { directionOf, type Language } from "../../../../src/shared/languages.ts";
import { CourseContext } from "./course-context.ts";

/** For pages that show content outside of `CoursePage`, such as the reader. */
export const ContentLanguage = createContext<Language | undefined>(undefined);

/** The attributes for an element with content, so that it's hyphenated, aligned and read aloud correctly. */
export function useContentLanguage(): { readonly lang?: string; readonly dir: "ltr" | "rtl" | "auto" } {
  const course = useContext(CourseContext);
  const lang = useContext(ContentLanguage) ?? course?.language;
  return lang === undefined ? { dir: "auto" } : { lang, dir: directionOf(lang) };
}
