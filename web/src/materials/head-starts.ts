/** What these pages load while the app is still loading. */

import { loadCourseLayout } from "../courses/load-layout.ts";
import { headStart } from "../head-start/head-start.ts";

export const headStarts = [
  headStart("/courses/$courseId", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    read("courses.getOutline", { courseId }),
    pages("materials.getCourseContents", { courseId }),
    pages("materials.listPlacedAssignments", { courseId }),
    read("materials.listActivities", { courseId }),
    read("courses.getCourse", { courseId }).then(async ({ mayTeach }) =>
      mayTeach
        ? read("search.getCourseIndex", { courseId, kind: "material" })
        : read("materials.listRecentReading", { courseId, limit: 1 }),
    ),
    import("./contents/get-course-contents.tsx"),
  ]),
];
