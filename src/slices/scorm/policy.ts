/** Who may open and change packages. For students, drafts and packages in a hidden module don't exist. */

import type { CourseAccess } from "#contributions/membership.ts";
import { allowIf, denyNotFound } from "#kernel/declare/policy.ts";
import { activityRows } from "#slices/activities/api.ts";
import { studies, takesPart, teaches } from "#slices/courses/api.ts";
import type { ScormTables } from "./tables.ts";

export const packageRows = activityRows<ScormTables>()({
  table: "scorm_packages",
  noun: "package",
  idField: "packageId",
});

function packagePolicy(
  claim: string,
  may: (access: CourseAccess) => boolean,
  otherwise: string,
  evenIfArchived = false,
) {
  return packageRows.policy(
    claim,
    ({ row, access }) =>
      teaches(access) || (studies(access) && row.published)
        ? allowIf(may(access), otherwise)
        : denyNotFound("package"),
    { evenIfArchived },
  );
}

/** Opening a package changes nothing, so it also works in an archived course. */
export const opensPackage = packagePolicy(
  "can see the package",
  takesPart,
  "Observers can't open packages.",
  true,
);

export const studiesPackage = packagePolicy(
  "is a student of the published package's course",
  studies,
  "Only the progress of students is saved.",
);

export const isStaffOfPackage = packagePolicy(
  "teaches the package's course",
  teaches,
  "Only people who teach the course can do this.",
);
