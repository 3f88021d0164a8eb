/** What these pages load while the app is still loading. */

import { headStart } from "../../app/head-start/head-start.ts";
import { loadCourseLayout } from "../courses/load-layout.ts";
import { rowsInput } from "./rows-input.ts";

export const headStarts = [
  headStart("/courses/$courseId/grades", ({ courseId }, { read, pages }) => [
    ...loadCourseLayout(courseId, { read, pages }),
    read("courses.getCourse", { courseId }).then<unknown>(({ mayTeach }) =>
      mayTeach
        ? Promise.all([
            read("grades.getGradebook", { courseId }),
            pages("grades.listGradebookRows", rowsInput({ courseId, search: "" })),
            read("courses.listGroupSets", { courseId }),
          ])
        : Promise.all([read("grades.getStudentGrades", { courseId }), import("./get-student-grades.tsx")]),
    ),
    import("./get-gradebook.tsx"),
  ]),
];
