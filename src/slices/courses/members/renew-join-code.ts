import { z } from "zod";
import { findCourse } from "../course/courses.ts";
import { joinCodeRenewed } from "../events.ts";
import { managesCourse } from "../policy.ts";
import { Course, courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";
import { newJoinCode } from "./join-code.ts";

/** Replaces the join code of a course and turns it on. The old one stops working. People who joined with it stay. */
export const renewJoinCode = operation({
  name: "courses.renewJoinCode",
  summary: "Replaces a course's join code. The old one stops working.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: Course,
  policy: managesCourse,
  async handle({ input, actor, tx, random, emit }) {
    const { courseId } = input;
    await tx
      .updateTable("courses")
      .set({ join_code: newJoinCode(random), join_code_off: false })
      .where("id", "=", courseId)
      .execute();
    emit(joinCodeRenewed, { courseId });
    return findCourse(tx, actor, courseId);
  },
});
