/** What these pages load while the app is still loading. */
import { headStart } from "../../app/head-start/head-start.ts";
import { loadCourseLayout } from "./load-layout.ts";

export const headStarts = [
  headStart("/courses/$courseId/home", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    read("progress.getToday", { courseId }),
    read("practice.getNextStep", { courseId }),
    read("language-models.getConsent", {}),
    read("materials.getCourseContents", { courseId, onlySyllabus: true }),
    pages("courses.listAnnouncements", { courseId, list: "posted" }),
    read("courses.getCourse", { courseId }).then(async ({ myRole }) => {
      if (myRole === "student") await read("progress.getCourseProgress", { courseId });
    }),
    import("./course/course-home.tsx"),
  ]),
];
