/** A student's attendance at a class, online or in a room. Lists, exports and the gradebook all read it here. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { CourseAccess } from "#contributions/membership.ts";
import { loadAssigned, studentIdsOf, visibleStudents } from "#slices/courses/api.ts";
import type { AttendanceStatus } from "../schema.ts";
import type { ClassRow, LiveClassesTables, MarkRow } from "../tables.ts";

type Db = Kysely<LiveClassesTables>;

/** Being late counts as having attended. */
export const hasAttended = ({ status }: { readonly status: AttendanceStatus }) =>
  status === "present" || status === "late";

/**
 * At most one record for each student and class. A person's mark wins over joining online, which wins over an automatic
 * absence. Without a record, the class doesn't count for the student.
 */
export async function loadRecords(
  db: Db,
  classIds: readonly string[],
  personIds?: readonly string[],
): Promise<MarkRow[]> {
  if (classIds.length === 0 || personIds?.length === 0) return [];
  let marks = db.selectFrom("attendance_marks").selectAll().where("class_id", "in", classIds);
  let joins = db
    .selectFrom("live_class_attendance")
    .select(["class_id", "person_id"])
    .where("class_id", "in", classIds)
    .where("is_host", "=", false);
  if (personIds !== undefined) {
    marks = marks.where("person_id", "in", personIds);
    joins = joins.where("person_id", "in", personIds);
  }
  const marked = await marks.execute();
  const records = new Map(marked.map((mark) => [gradeKey(mark.class_id, mark.person_id), mark]));
  for (const join of await joins.execute()) {
    const key = gradeKey(join.class_id, join.person_id);
    if (records.get(key)?.marked_by == null)
      records.set(key, { ...join, status: "present", marked_by: join.person_id });
  }
  return [...records.values()];
}

/**
 * The students that a class is for, and any with a record from before they changed sections. With `access`, only the
 * ones that this host may see.
 */
export async function loadRoll(db: Db, { id, course_id: courseId }: ClassRow, access?: CourseAccess) {
  const records = new Map((await loadRecords(db, [id])).map((record) => [record.person_id, record]));
  const assigned = await loadAssigned(db, [courseId]);
  const visible = access && (await visibleStudents(db, { courseId, access }));
  const ids = [...(await studentIdsOf(db, courseId))].filter(
    (each) => (assigned.isFor(id, each) || records.has(each)) && (visible?.has(each) ?? true),
  );
  return {
    statuses: new Map(ids.map((each) => [each, records.get(each)?.status ?? null])),
    attendedCount: ids.flatMap((each) => records.get(each) ?? []).filter(hasAttended).length,
  };
}
