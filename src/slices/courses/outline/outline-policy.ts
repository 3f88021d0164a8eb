/** Who may see and change a course's outline. Instructors change it. For everyone else, drafts don't exist. */

import { allow, denyNotFound } from "#kernel/declare/policy.ts";
import { belongs, teaches } from "../access/course-access.ts";
import { courseRow } from "../access/course-row.ts";
import { coursePolicy, onlyStaff } from "../access/decide-in-course.ts";
import type { CoursesTables } from "../tables.ts";
import { moduleOf } from "./outline.ts";

/** The headings of the outline. */
export const headingRows = courseRow<CoursesTables>()({
  table: "course_headings",
  noun: "heading",
  idField: "headingId",
});

/** The modules of the outline, including removed ones. */
export const moduleRows = courseRow<CoursesTables>()({
  table: "course_modules",
  noun: "module",
  idField: "moduleId",
});

/** Everyone in the course. For removed parts, instructors only. */
export const seesOutline = coursePolicy<{ readonly courseId: string; readonly removed: boolean }>(
  "is in the course; teaches it, to see what was removed",
  ({ access }, { input }) => {
    if (!belongs(access)) return denyNotFound("course");
    return input.removed ? onlyStaff({ access }) : allow;
  },
);

/** Instructors of the course. */
export const changesHeading = headingRows.policy("teaches the heading's course", ({ row, access }) => {
  const isSeen = teaches(access) || (belongs(access) && row.published);
  return isSeen ? onlyStaff({ access }) : denyNotFound("heading");
});

/** Instructors of the course. */
export const changesModule = moduleRows.policy(
  "teaches the module's course",
  async ({ row, access }, { database }) => {
    const isSeen = teaches(access) || (belongs(access) && (await moduleOf(database, row.id))?.isSeen);
    return isSeen ? onlyStaff({ access }) : denyNotFound("module");
  },
);
