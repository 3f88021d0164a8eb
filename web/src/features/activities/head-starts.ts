/** What these pages load while the app is still loading. */

import { headStart } from "../../app/head-start/head-start.ts";
import { loadCourseLayout } from "../courses/load-layout.ts";

export const headStarts = [
  headStart("/courses/$courseId/work", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    pages("activities.listActivities", { courseId }),
    import("./activity/list-activities.tsx"),
  ]),
];
