import { z } from "zod";
import { findCourse } from "../course/courses.ts";
import { joinCodeSwitched } from "../events.ts";
import { managesCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/** Turns the join code off or on. It stays the same code; `renewJoinCode` creates a new one. */
export const setJoinCode = operation({
  name: "courses.setJoinCode",
  summary: "Turns a course's join code on or off. Join links and enrollments don't change.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    on: z.boolean().meta({ description: "Set to false to turn the join code off." }),
  }),
  output: Course,
  policy: managesCourse,
  async handle({ input, actor, tx, emit }) {
    const { courseId, on } = input;
    const changed = await tx
      .updateTable("courses")
      .set({ join_code_off: !on })
      .where("id", "=", courseId)
      .where("join_code_off", "=", on)
      .returning("id")
      .execute();
    if (changed.length > 0) emit(joinCodeSwitched, { courseId });
    return findCourse(tx, actor, courseId);
  },
});
