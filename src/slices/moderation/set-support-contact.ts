import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { personField } from "#kernel/declare/person-field.ts";
import { courseIdField, courseStaff, managesCourse } from "#slices/courses/api.ts";
import { operation } from "./tables.ts";

/** Names the support contact. They take over the earlier cases of distress too, so that none is left unread. */
export const setSupportContact = operation({
  name: "moderation.setSupportContact",
  summary: "Chooses who is told privately when a student in the course may be in distress.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, personId: personField("someone who teaches the course") }),
  output: z.object({}),
  policy: managesCourse,
  async handle({ input: { courseId, personId }, tx }) {
    if (!(await courseStaff(tx, courseId)).includes(personId))
      throw invalidField("personId", "Choose an instructor or teaching assistant of this course.");
    await tx
      .insertInto("moderation_contacts")
      .values({ id: courseId, course_id: courseId, person_id: personId })
      .onConflict((conflict) => conflict.column("id").doUpdateSet({ person_id: personId }))
      .execute();
    return {};
  },
});
