/** Finds a student's attempt at a part. */
import type { Kysely } from "kysely";
import { invalidField } from "#kernel/declare/errors.ts";
import type { ScormPackagesTable, ScormTables } from "../tables.ts";

/** The part, and the attempt if there is one. Refuses a part that the package doesn't have. */
export async function findAttempt(
  db: Kysely<ScormTables>,
  row: ScormPackagesTable,
  studentId: string,
  position: number,
) {
  const part = row.parts[position];
  if (part === undefined) throw invalidField("part", "This package doesn't have this part.");
  const attempt = await db
    .selectFrom("scorm_attempts")
    .selectAll()
    .where("course_id", "=", row.course_id)
    .where("student_id", "=", studentId)
    .where("package_id", "=", row.id)
    .where("part", "=", position)
    .executeTakeFirst();
  return { part, attempt };
}
