import { z } from "zod";
import { serverText } from "#kernel/declare/server-text.ts";
import { belongsToCourse, courseIdField } from "#slices/courses/api.ts";
import { operation } from "../tables.ts";
import { tutorRules } from "./tutor-rules.ts";

/** What people should know before they ask. */
export const getTutorStatus = operation({
  name: "tutor.getTutorStatus",
  summary: "Says whether you can use the tutor of a course now, and whether instructors see who asks.",
  kind: "read",
  input: z.strictObject({ courseId: courseIdField }),
  output: z.object({
    closed: z
      .object({
        code: z.string().meta({ description: "`tutor_off` or `closed_book`." }),
        message: serverText,
      })
      .nullable()
      .meta({ description: "Why you can't use it now. Null if you can." }),
    showsNames: z.boolean(),
    supportContact: z
      .string()
      .meta({ description: "Who students in distress can talk to. Empty if the school hasn't said." }),
  }),
  // Closed-book work starts and ends by the clock.
  recheckMs: () => 60_000,
  policy: belongsToCourse,
  async handle({ input, actor, db, now, slices }) {
    const asking = { database: db, actor, now, slices };
    const { closed, showsNames, supportContact } = await tutorRules(asking, input.courseId);
    return { closed: closed && { code: closed.code, message: closed.message }, showsNames, supportContact };
  },
});
