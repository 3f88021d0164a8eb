import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { type PersonName, studentsByName } from "#slices/courses/api.ts";
import { hostsClass } from "../policy.ts";
import { loadRoll } from "../roll-call/records.ts";
import { AttendanceStatus, classIdField } from "../schema.ts";
import { type LiveClassesTables, operation } from "../tables.ts";

const Attendance = z
  .object({
    personId: z.string(),
    name: z.string(),
    status: AttendanceStatus.nullable().meta({
      description: "Null if nothing is recorded. The class then doesn't count for them.",
    }),
    joinedAt: z
      .int()
      .nullable()
      .meta({ description: "In milliseconds UTC. Null unless they joined online." }),
    minutes: z
      .int()
      .meta({ description: "How long they were in the class, rounded up. It can be up to a minute short." }),
    isRemoved: z.boolean().meta({ description: "Whether a host has removed them." }),
  })
  .meta({ id: "ClassAttendance" });

/** By name, like every list of students. */
export const listAttendance = operation({
  name: "live-classes.listAttendance",
  summary: "Lists the students that a class is for, with their attendance.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ classId: classIdField, ...pageFields }),
  output: pageOf(Attendance).extend({
    attendedCount: z.int().meta({ description: "All students who were present or late." }),
  }),
  policy: hostsClass,
  async handle({ input, found, db }) {
    const { statuses, attendedCount } = await loadRoll(db, found.row, found.access);
    const { items, nextCursor } = await studentsByName(db, found.courseId, {
      ...input,
      among: new Set(statuses.keys()),
    });
    const students = await withAttendance(db, input.classId, items);
    return {
      items: students.map((student) => ({ ...student, status: statuses.get(student.personId) ?? null })),
      nextCursor,
      attendedCount,
    };
  },
});

/** Adds to each student how long they were in the class. */
export async function withAttendance(
  db: Kysely<LiveClassesTables>,
  classId: string,
  students: readonly PersonName[],
): Promise<Omit<z.output<typeof Attendance>, "status">[]> {
  const rows = await db
    .selectFrom("live_class_attendance")
    .select(["person_id", "joined_at", "present_ms", "removed"])
    .where("class_id", "=", classId)
    .execute();
  const byPerson = new Map(rows.map((row) => [row.person_id, row]));
  return students.map(({ personId, name }) => {
    const row = byPerson.get(personId);
    return {
      personId,
      name,
      joinedAt: row?.joined_at ?? null,
      minutes: row === undefined ? 0 : Math.max(1, Math.ceil(row.present_ms / minuteMs)),
      isRemoved: row?.removed === true,
    };
  });
}
