import { z } from "zod";
import { invalidField } from "#kernel/declare/errors.ts";
import { managesCourseOfEnrollment } from "../members/member-policy.ts";
import { idField } from "../schema.ts";
import { operation } from "../tables.ts";

/** The limit outlasts leaving the course and joining again, so only an instructor lifts it. */
export const limitAssistant = operation({
  name: "courses.limitAssistant",
  summary: "Limits a teaching assistant to the students of their own sections, or lifts that limit.",
  kind: "command",
  input: z.strictObject({ enrollmentId: idField("the assistant's enrollment"), isLimited: z.boolean() }),
  output: z.object({}),
  policy: managesCourseOfEnrollment,
  async handle({ input, found: { row }, tx }) {
    if (row.role !== "teaching_assistant")
      throw invalidField("enrollmentId", "Only teaching assistants can be limited to their sections.");
    await tx.updateTable("enrollments").set({ limited: input.isLimited }).where("id", "=", row.id).execute();
    return {};
  },
});
