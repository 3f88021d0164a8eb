import type { Kysely } from "kysely";
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { pageFields, pageOf } from "#kernel/declare/paging.ts";
import { type PersonName, studentsByName } from "#slices/courses/api.ts";
import { hostsClass } from "../policy.ts";
import { classIdField } from "../schema.ts";
import { type ClassesTables, operation } from "../tables.ts";

const Attendance = z
  .object({
    personId: z.string(),
    name: z.string(),
    joinedAt: z.int().nullable().describe("In milliseconds UTC. Null if they were absent."),
    minutes: z.int().describe("How long they were in the class, rounded up. It can be up to a minute short."),
    isRemoved: z.boolean().describe("Whether a host has removed them."),
  })
  .meta({ id: "ClassAttendance" });

/** By name, like every list of students. */
export const listAttendance = operation({
  name: "classes.listAttendance",
  summary: "Lists the students of a course, with how long each one was in a live class.",
  kind: "read",
  priority: "low",
  input: z.strictObject({ classId: classIdField, ...pageFields }),
  output: pageOf(Attendance).extend({ attendedCount: z.int().describe("All students who joined.") }),
  policy: hostsClass,
  async handle({ input, found, db }) {
    const { items, nextCursor } = await studentsByName(db, found.courseId, input);
    const { count } = await db
      .selectFrom("class_attendance")
      .select(({ fn }) => fn.countAll().as("count"))
      .where("class_id", "=", input.classId)
      .where("is_host", "=", 0)
      .executeTakeFirstOrThrow();
    return {
      items: await withAttendance(db, input.classId, items),
      nextCursor,
      attendedCount: Number(count),
    };
  },
});

/** Adds to each student how long they were in the class. */
export async function withAttendance(
  db: Kysely<ClassesTables>,
  classId: string,
  students: readonly PersonName[],
): Promise<z.output<typeof Attendance>[]> {
  const rows = await db
    .selectFrom("class_attendance")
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
      isRemoved: row?.removed === 1,
    };
  });
}
