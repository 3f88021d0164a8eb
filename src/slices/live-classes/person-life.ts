/** Someone's attendance, questions, votes and drawings belong to them. A live class is told when any of those go. */
import type { Kysely } from "kysely";
import { personLifeFor, rowErasureFor } from "#kernel/declare/person-life.ts";
import { dropSomeVotes } from "./class/delete-class.ts";
import { classRoom } from "./live/room.ts";
import type { LiveClassesTables } from "./tables.ts";

const erasure = rowErasureFor<LiveClassesTables>();

/** Erases a row whose key is the class and `column`. */
function eraseRow<Table extends "live_class_attendance" | "live_class_questions" | "live_class_shapes">(
  table: Table,
  column: keyof LiveClassesTables[Table] & string,
) {
  return erasure(async ({ tx, count }, [classId = "", value = ""]) => {
    if (table === "live_class_questions" && (await dropSomeVotes(tx, classId, value))) return true;
    const untyped = tx as unknown as Kysely<Record<string, Record<string, string>>>;
    const { numDeletedRows } = await untyped
      .deleteFrom<string>(table)
      .where("class_id", "=", classId)
      .where<string, string>(column, "=", value)
      .executeTakeFirstOrThrow();
    count({ rows: Number(numDeletedRows) });
    await classRoom.reload(tx, classId);
    return false;
  });
}

const eraseVote = erasure(async ({ tx, count }, [classId = "", subjectId = "", personId = ""]) => {
  const { numDeletedRows } = await tx
    .deleteFrom("live_class_votes")
    .where("class_id", "=", classId)
    .where("subject_id", "=", subjectId)
    .where("person_id", "=", personId)
    .executeTakeFirstOrThrow();
  count({ rows: Number(numDeletedRows) });
  await classRoom.reload(tx, classId);
  return false;
});

/** Detaches a vote from its voter instead of deleting it, because the change in the totals would reveal how they voted. */
const disownVote = erasure(async ({ tx, newId }, [class_id = "", subject_id = "", person_id = ""]) => {
  await tx
    .updateTable("live_class_votes")
    .set({ person_id: newId() })
    .where((row) => row.and({ class_id, subject_id, person_id }))
    .execute();
  await classRoom.reload(tx, class_id);
  return false;
});

/** A student with two accounts only checks in with one. Deletes an absence of the other, and returns whether there was one. */
async function dropFalseAbsences(
  tx: Kysely<LiveClassesTables>,
  from: string,
  into: string,
): Promise<boolean> {
  const marks = await tx
    .selectFrom("attendance_marks")
    .selectAll()
    .where("person_id", "in", [from, into])
    .execute();
  const accounted = new Set(marks.filter(({ status }) => status !== "absent").map((mark) => mark.class_id));
  const absence = marks.find(({ status, class_id }) => status === "absent" && accounted.has(class_id));
  if (absence === undefined) return false;
  await tx
    .deleteFrom("attendance_marks")
    .where("class_id", "=", absence.class_id)
    .where("person_id", "=", absence.person_id)
    .execute();
  return true;
}

export const liveClassesPerson = personLifeFor<LiveClassesTables>()({
  erase: {
    live_class_attendance: eraseRow("live_class_attendance", "person_id"),
    live_class_questions: eraseRow("live_class_questions", "id"),
    live_class_votes: eraseVote,
    live_class_shapes: eraseRow("live_class_shapes", "id"),
  },
  disown: { live_class_votes: disownVote },
  /** One class at a time, so that its room can be told. If both accounts were in it, the longer time counts. */
  async merge({ tx }, { from, into }) {
    if (await dropFalseAbsences(tx, from, into)) return true;
    const attendance = tx.selectFrom("live_class_attendance").selectAll();
    const row = await attendance.where("person_id", "=", from).limit(1).executeTakeFirst();
    if (row === undefined) return false;
    const { class_id: classId } = row;
    const both = await attendance
      .where("class_id", "=", classId)
      .where("person_id", "in", [from, into])
      .execute();
    await tx
      .deleteFrom("live_class_attendance")
      .where("class_id", "=", classId)
      .where("person_id", "in", [from, into])
      .execute();
    await tx
      .insertInto("live_class_attendance")
      .values({
        ...(both.find(({ person_id }) => person_id === into) ?? row),
        person_id: into,
        joined_at: Math.min(...both.map(({ joined_at }) => joined_at)),
        present_ms: Math.max(...both.map(({ present_ms }) => present_ms)),
      })
      .execute();
    await classRoom.reload(tx, classId);
    return true;
  },
});
