import type { Reader } from "../../app/head-start/head-start.ts";

/** The part of a head start that all pages in the tabs of a course share. */
export function loadCourseLayout(courseId: string, reader: Reader): readonly Promise<unknown>[] {
  return [...loadCourseHeader(courseId, reader), import("./course/get-course.tsx")];
}

/** What the line above every page of a course shows. */
export function loadCourseHeader(
  courseId: string,
  { read }: Pick<Reader, "read">,
): readonly Promise<unknown>[] {
  return [
    read("courses.getCourse", { courseId }),
    read("courses.listFilledParts", { courseId }),
    read("courses.countUnreadAnnouncements", { courseId }),
  ];
}
