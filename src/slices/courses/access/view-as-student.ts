import { z } from "zod";
import { personField } from "#kernel/declare/person-field.ts";
import { denyNotFound, personOf, refusalOfDecision } from "#kernel/declare/policy.ts";
import { BegunView, beginCourseView, viewRefusals } from "#slices/identity/api.ts";
import { instructsCourse } from "../policy.ts";
import { courseIdField } from "../schema.ts";
import { operation } from "../tables.ts";

/**
 * Shows the course as one of its students sees it, for 30 minutes or until `endView`. You can't change anything or see
 * anything else.
 */
export const viewAsStudent = operation({
  name: "courses.viewAsStudent",
  summary:
    "Lets you view your course as one of its students. Nothing can be changed, and it's recorded in the audit trail.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, personId: personField("the student") }),
  output: BegunView,
  policy: instructsCourse,
  refusals: viewRefusals,
  async handle({ input, actor, tx, now }) {
    const { courseId, personId } = input;
    const student = await tx
      .selectFrom("enrollments")
      .select("id")
      .where("course_id", "=", courseId)
      .where("person_id", "=", personId)
      .where("role", "=", "student")
      .where("ended_at", "is", null)
      .executeTakeFirst();
    if (student === undefined) throw refusalOfDecision(denyNotFound("student of this course"));
    return { until: await beginCourseView(tx, personOf(actor), { personId, courseId, now }) };
  },
});
