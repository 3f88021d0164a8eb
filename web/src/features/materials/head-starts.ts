/** What these pages load while the app is still loading. */

import { headStart } from "../../app/head-start/head-start.ts";
import { contentsPaging } from "../../shared/course/contents-paging.ts";
import { loadCourseLayout } from "../courses/load-layout.ts";

export const headStarts = [
  headStart("/courses/$courseId", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    read("courses.getOutline", { courseId }),
    pages("materials.getCourseContents", { courseId, ...contentsPaging }),
    pages("materials.listPlacedAssignments", { courseId }),
    read("materials.listActivities", { courseId }),
    read("courses.getCourse", { courseId }).then(async ({ mayTeach }) => {
      if (mayTeach)
        await Promise.all([import("./contents/editable-module.tsx"), import("./folder/folder-progress.tsx")]);
    }),
    import("./contents/get-course-contents.tsx"),
  ]),
];
