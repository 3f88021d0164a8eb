/** Changes the marks of a roll call, and with them the column in the gradebook. */
import type { Kysely } from "kysely";
import type { AttendanceStatus } from "../schema.ts";
import type { LiveClassesTables, MarkRow } from "../tables.ts";
import { recordAttendance } from "./column.ts";

type Db = Kysely<LiveClassesTables>;

/** Adds or replaces marks. */
export async function saveMarks(tx: Db, marks: readonly MarkRow[]): Promise<void> {
  if (marks.length === 0) return;
  await tx
    .insertInto("attendance_marks")
    .values(marks)
    .onConflict((conflict) =>
      conflict
        .columns(["class_id", "person_id"])
        .doUpdateSet(({ ref }) => ({ status: ref("excluded.status"), marked_by: ref("excluded.marked_by") })),
    )
    .execute();
  for (const [classId, some] of Map.groupBy(marks, (mark) => mark.class_id))
    await recordAttendance(
      tx,
      classId,
      some.map((mark) => mark.person_id),
    );
}

/** Removes these students' marks, or only those with this status. */
export async function dropMarks(
  tx: Db,
  classId: string,
  personIds: readonly string[],
  status?: AttendanceStatus,
): Promise<void> {
  if (personIds.length === 0) return;
  const marks = tx
    .deleteFrom("attendance_marks")
    .where("class_id", "=", classId)
    .where("person_id", "in", personIds);
  await (status === undefined ? marks : marks.where("status", "=", status)).execute();
  await recordAttendance(tx, classId, personIds);
}
