/** Who may open and change packages. For students, drafts and packages in a hidden module don't exist. */

import type { CourseAccess } from "#contributions/membership.ts";
import type { Database } from "#engines/store/port.ts";
import { allowIf, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, studies, takesPart, teaches } from "#slices/courses/api.ts";
import { isVisibleToStudents } from "#slices/materials/api.ts";
import type { ScormPackagesTable, ScormTables } from "./tables.ts";

export const packageRows = courseRow<ScormTables>()({
  table: "scorm_packages",
  noun: "package",
  idField: "packageId",
});

/** Whether someone may know of a package. Everything that names packages asks here. */
export async function knowsOf(
  database: Database,
  row: ScormPackagesTable,
  access: CourseAccess,
): Promise<boolean> {
  return teaches(access) || (studies(access) && (await isVisibleToStudents(database, row)));
}

function packagePolicy(
  claim: string,
  may: (access: CourseAccess) => boolean,
  otherwise: string,
  evenIfArchived = false,
) {
  return packageRows.policy(
    claim,
    async ({ row, access }, { database }) =>
      (await knowsOf(database, row, access)) ? allowIf(may(access), otherwise) : denyNotFound("package"),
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

export const teachesPackage = packagePolicy(
  "teaches the package's course",
  teaches,
  "Only people who teach the course can do this.",
);
