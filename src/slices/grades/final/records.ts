/** Records of final grades. Each is a copy of the whole gradebook, so nothing that happens later can change it. */

import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CourseGrade } from "#shared/grade-totals/schema.ts";
import { idField } from "#slices/courses/api.ts";
import type { GradesTables } from "../tables.ts";
import { gradeIn } from "./overrides.ts";

type Db = Kysely<GradesTables>;

export const recordIdField = idField("the record of final grades. Default: the latest").optional();

/** The records of a course, newest first, without their rules and columns. */
export function recordsOf(db: Db, courseId: string) {
  return db
    .selectFrom("final_grade_records")
    .select(["id", "student_count", "made_by", "made_at"])
    .where("course_id", "=", courseId)
    .orderBy("id", "desc");
}

/** The complete records of a course, newest first. */
export const completeRecords = (db: Db, courseId: string) =>
  recordsOf(db, courseId).where("student_count", "is not", null);

/** A complete record, by default the latest. Refuses if there is none. */
export async function requireRecord(
  db: Db,
  { courseId, recordId }: { readonly courseId: string; readonly recordId?: string | undefined },
) {
  const record = await completeRecords(db, courseId)
    .select(["scheme", "grade_columns"])
    .$call((all) => (recordId === undefined ? all : all.where("id", "=", recordId)))
    .limit(1)
    .executeTakeFirst();
  if (record === undefined)
    throw new Refusal("not_found", "This course doesn't have these final grades. Finalize the grades first.");
  return record;
}

/** The grades in a record, without their calculations. */
export function gradesInRecord(db: Db, recordId: string) {
  return db
    .selectFrom("final_grades")
    .select(["student_id", "percent", "letter"])
    .where("record_id", "=", recordId);
}

/** What the latest record has for these students, by student. */
export async function finalizedGrades(
  db: Db,
  courseId: string,
  studentIds: readonly string[],
): Promise<ReadonlyMap<string, CourseGrade>> {
  const record = await completeRecords(db, courseId).limit(1).executeTakeFirst();
  if (record === undefined || studentIds.length === 0) return new Map();
  const rows = await gradesInRecord(db, record.id).where("student_id", "in", studentIds).execute();
  return new Map(rows.map((row) => [row.student_id, gradeIn(row)]));
}
