/** What these pages load while the app is still loading. */

import { headStart } from "../../app/head-start/head-start.ts";
import { loadCourseHeader } from "../courses/load-layout.ts";

export const headStarts = [
  headStart(
    "/courses/$courseId/assignments/$assignmentId/{-$section}",
    ({ courseId, assignmentId }, { read }) => [
      ...loadCourseHeader(courseId, { read }),
      read("courses.getCourse", { courseId }).then(async ({ myRole }) => {
        if (myRole === "student") await read("assignments.getMySubmission", { assignmentId });
      }),
      read("courses.listFilledParts", { courseId }).then(async ({ parts }) => {
        if (parts.includes("tests")) await read("autograders.getTestTerms", { assignmentId });
      }),
      read("activities.getActivity", { activityId: assignmentId }),
      read("assignments.getAssignment", { assignmentId }),
      read("assignments.getRubric", { assignmentId }),
      read("tutor.listWorkModes", { courseId }),
      import("./assignment/get-assignment.tsx"),
    ],
  ),
];
