/** Admins can grade too, so their export of a student leaves out work whose names are hidden. */

import { exportConditions } from "#kernel/access/readable-rows.ts";

const activityColumns = ["activity_id", "assignment_id", "exam_id"];

/** Applies to every exported table whose rows name both a person and an activity. */
export const withoutAnonymousWork = exportConditions(({ columns, person }) => {
  const isExported = typeof person?.shown === "string" || "by" in (person?.shown ?? {});
  return activityColumns
    .filter((name) => isExported && name in columns)
    .map((name) => `coalesce("${name}", '') not in (select id from activities where hides_names = 1)`);
});
