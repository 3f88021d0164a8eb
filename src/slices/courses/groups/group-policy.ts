/** Who may do what with groups: instructors manage them, and students can choose one if allowed. */

import { studies, teaches } from "../access/course-access.ts";
import { courseRow } from "../access/course-row.ts";
import { type CourseRule, only, onlyMembers } from "../access/decide-in-course.ts";
import type { CoursesTables } from "../tables.ts";

/** The group sets of a course, including removed ones. */
export const groupSetRows = courseRow<CoursesTables>()({
  table: "group_sets",
  noun: "group set",
  idField: "groupSetId",
  called: "the groups",
});

const groupRows = groupSetRows.child({
  table: "course_groups",
  noun: "group",
  idField: "groupId",
  parentId: (row) => row.group_set_id,
});

const teaching = only(teaches, "Only people who teach the course can manage its groups.");
const studying = only(studies, "Only students of the course can choose a group.");

const inSet = (claim: string, rule: CourseRule) =>
  groupSetRows.policy(claim, rule, { exists: ({ row }) => row.removed_at === null });
const inGroup = (claim: string, rule: CourseRule) =>
  groupRows.policy(claim, rule, {
    exists: ({ row, parent }) => row.removed_at === null && parent.removed_at === null,
  });

/** Everyone in the course, and admins. */
export const belongsToCourseOfSet = inSet("is in the course of the groups", onlyMembers);
/** Instructors of the course. */
export const isStaffOfSet = inSet("teaches the course of the groups", teaching);
/** Instructors of the course, also for a removed group set. */
export const isStaffOfAnySet = groupSetRows.policy("teaches the course of the groups", teaching);
/** Students of the course. */
export const studiesInCourseOfSet = inSet("is a student in the course of the groups", studying);
/** Instructors of the course. */
export const isStaffOfGroup = inGroup("teaches the course of the group", teaching);
/** Students of the course. */
export const studiesInCourseOfGroup = inGroup("is a student in the course of the group", studying);
