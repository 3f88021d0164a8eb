/** Who may see and change activities, whatever their kind. */

import type { Decision } from "#kernel/declare/policy.ts";
import { allow, allowIf, denyNotFound } from "#kernel/declare/policy.ts";
import type { CourseRule, FoundRow, InCourse } from "#slices/courses/api.ts";
import { courseRow, manages, onlyStaff, teaches } from "#slices/courses/api.ts";
import { kindOf } from "./kind.ts";
import type { ActivitiesTables, ActivityRow } from "./tables.ts";

const options = { table: "activities", noun: "activity", idField: "activityId" } as const;

/** All activities, with those in the trash. */
export const anyActivityRows = courseRow<ActivitiesTables>()({ ...options, partOf: (row) => row.parent_id });

const notDeleted = { exists: ({ row }: { readonly row: ActivityRow }) => row.deleted_at === null };

/**
 * Applies `rule` only if the actor can see the activity. Otherwise it's not found, so that a refusal doesn't reveal hidden work
 * to students.
 */
const seenOr =
  (rule: (found: InCourse) => Decision): CourseRule<FoundRow<ActivityRow>> =>
  async (found, question) => {
    if (teaches(found.access)) return rule(found);
    const kind = question.slices && kindOf(question.slices, found.row);
    if (kind?.isOnlyColumn && !found.row.posted) return denyNotFound("activity");
    const isSeen = (await kind?.about.seenBy(question, [found.row.id]))?.has(found.row.id);
    return isSeen ? rule(found) : denyNotFound("activity");
  };

/** People who teach the course, and those whom its kind shows it to. */
export const seesActivity = anyActivityRows.policy(
  "can see the activity",
  seenOr(() => allow),
  notDeleted,
);

/** Instructors and teaching assistants. */
export const isStaffOfActivity = anyActivityRows.policy(
  "teaches the activity's course",
  seenOr(onlyStaff),
  notDeleted,
);

/** Instructors and admins. */
export const managesActivity = anyActivityRows.policy(
  "manages the activity's course",
  seenOr(({ access }) => allowIf(manages(access), "Only instructors of the course can do this.")),
  notDeleted,
);

/** People who teach, for copying from a course that may be archived. */
export const readsWholeActivity = anyActivityRows.policy("teaches the activity's course", seenOr(onlyStaff), {
  ...notDeleted,
  evenIfArchived: true,
});

/** Instructors and teaching assistants, also for an activity in the trash. */
export const isStaffOfAnyActivity = anyActivityRows.policy(
  "teaches the activity's course",
  seenOr(onlyStaff),
);
