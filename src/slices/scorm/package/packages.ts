/** Loads, adds and deletes the rows of packages, with their two files. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { removeActivity } from "#slices/activities/api.ts";
import { packageRows } from "../policy.ts";
import type { ScormPackagesTable, ScormTables } from "../tables.ts";

/** Students can set their own score, so points only count once the instructor says so. */
export const isGraded = (row: ScormPackagesTable) => row.in_total && row.graded;

export const selectPackages = (database: Database) =>
  tablesOf<ScormTables>(database).selectFrom("scorm_packages").selectAll().orderBy("id");

/** All packages of a course, drafts included. */
export const packagesIn = (database: Database, courseId: string) =>
  packageRows.inCourses(database, [courseId]);

type OwnRow = ScormTables["scorm_packages"];

const filesOf = (row: OwnRow) => [row, { sha256: row.index_sha256, bytes: row.index_bytes }];
const holderOf = (row: OwnRow) => `scorm_packages:${row.id}`;

/** Holds the files of a new package. */
export async function holdFiles({ blobs }: Pick<Step<ScormTables>, "blobs">, row: OwnRow): Promise<void> {
  for (const file of filesOf(row)) await blobs.hold(file, holderOf(row));
}

/** Whether any student has started it. */
export async function hasAttempts(database: Database, row: ScormPackagesTable): Promise<boolean> {
  const attempt = await tablesOf<ScormTables>(database)
    .selectFrom("scorm_attempts")
    .select("id")
    .where("course_id", "=", row.course_id)
    .where("package_id", "=", row.id)
    .limit(1)
    .executeTakeFirst();
  return attempt !== undefined;
}

/** Refuses with `package_has_attempts` if a student has started it. */
async function requireUnstarted(tx: Step<ScormTables>["tx"], row: ScormPackagesTable): Promise<void> {
  if (await hasAttempts(tx, row))
    throw new Refusal(
      "package_has_attempts",
      "Students have started this package, so it stays. To hide it, unpublish it.",
    );
}

/** Deletes a package that no student has started for good, to undo its import. */
export async function dropPackage(step: Step<ScormTables>, row: ScormPackagesTable): Promise<void> {
  await requireUnstarted(step.tx, row);
  await removeActivity(step, row);
  await dropWithFiles(step, row);
}

/** Deletes a package and releases its files, even if it has attempts. */
export async function dropWithFiles({ tx, blobs }: Step<ScormTables>, row: OwnRow): Promise<void> {
  for (const { sha256 } of filesOf(row)) await blobs.release(sha256, holderOf(row));
  await tx.deleteFrom("scorm_packages").where("id", "=", row.id).execute();
}
