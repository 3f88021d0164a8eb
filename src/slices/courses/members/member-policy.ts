/** Who may change the members of a course: its instructors, and admins. */

import { courseRow } from "../access/course-row.ts";
import { onlyManagers } from "../access/decide-in-course.ts";
import type { CoursesTables } from "../tables.ts";

const enrollmentRows = courseRow<CoursesTables>()({
  table: "enrollments",
  noun: "enrollment",
  idField: "enrollmentId",
});

/** People who manage the course of the enrollment. */
export const managesCourseOfEnrollment = enrollmentRows.policy(
  "manages the course of the enrollment",
  onlyManagers,
);

const linkRows = courseRow<CoursesTables>()({ table: "course_links", noun: "link", idField: "linkId" });

/** People who manage the course of the link. */
export const managesCourseOfLink = linkRows.policy("manages the course of the link", onlyManagers);

const importRows = courseRow<CoursesTables>()({
  table: "roster_imports",
  noun: "import",
  idField: "importId",
});

/** People who manage the course of the import. */
export const managesCourseOfImport = importRows.policy("manages the course of the import", onlyManagers);

const sectionRows = courseRow<CoursesTables>()({ table: "sections", noun: "section", idField: "sectionId" });

/** People who manage the course of the section. */
export const managesCourseOfSection = sectionRows.policy("manages the course of the section", onlyManagers);
