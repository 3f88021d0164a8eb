import type { Reader } from "../head-start/head-start.ts";

/** The part of a head start that all pages below the tabs of a course share. */
export function loadCourseLayout(courseId: string, { read }: Reader): readonly Promise<unknown>[] {
  return [
    read("courses.getCourse", { courseId }),
    read("courses.countUnreadAnnouncements", { courseId }),
    import("./course/get-course.tsx"),
  ];
}
