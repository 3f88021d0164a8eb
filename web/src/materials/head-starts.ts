/** What these pages load while the app is still loading. */

import { loadCourseLayout } from "../courses/load-layout.ts";
import { headStart } from "../head-start/head-start.ts";
import { contentsPageSize } from "../shared/course/contents-page-size.ts";

export const headStarts = [
  headStart("/courses/$courseId", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    read("courses.getOutline", { courseId }),
    pages("materials.getCourseContents", { courseId, limit: contentsPageSize }),
    pages("materials.listPlacedAssignments", { courseId }),
    read("materials.listActivities", { courseId }),
    import("./contents/get-course-contents.tsx"),
  ]),
];
