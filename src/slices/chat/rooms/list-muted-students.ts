import { z } from "zod";
import { courseIdField, isCourseStaff, PersonName } from "#slices/courses/api.ts";
import { namesOf } from "#slices/identity/api.ts";
import { operation } from "../tables.ts";

/** The latest come first. Classmates can't tell who is muted. */
export const listMutedStudents = operation({
  name: "chat.listMutedStudents",
  summary: "Lists the students who are muted in a course.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    items: z.array(
      z
        .object({
          student: PersonName,
          mutedBy: PersonName,
          mutedAt: z.int().meta({ description: "Milliseconds UTC." }),
        })
        .meta({ id: "MutedStudent" }),
    ),
  }),
  policy: isCourseStaff,
  async handle({ input: { courseId }, db }) {
    const rows = await db
      .selectFrom("chat_muted_students")
      .selectAll()
      .where("course_id", "=", courseId)
      .orderBy("muted_at", "desc")
      .orderBy("person_id")
      .execute();
    const nameOf = await namesOf(
      db,
      rows.flatMap((row) => [row.person_id, row.muted_by]),
    );
    const person = (personId: string) => ({ personId, name: nameOf(personId) });
    return {
      items: rows.map((row) => ({
        student: person(row.person_id),
        mutedBy: person(row.muted_by),
        mutedAt: row.muted_at,
      })),
    };
  },
});
