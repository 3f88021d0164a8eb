import { z } from "zod";
import { present } from "#base/assert.ts";
import { Enrollment, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { endNow, enrollmentsOf, requireOtherInstructor } from "./enrollments.ts";
import { managesCourseOfEnrollment } from "./member-policy.ts";

/** Ends an enrollment. The person loses access immediately, and their work is kept. It's safe to repeat. */
export const endEnrollment = operation({
  name: "courses.endEnrollment",
  summary: "Removes someone from a course. They lose access, and their work is kept.",
  kind: "command",
  input: z.strictObject({ enrollmentId: idField("the enrollment") }),
  output: Enrollment,
  policy: managesCourseOfEnrollment,
  refusals: { last_instructor: "failed_precondition" },
  async handle(context) {
    const { actor, tx } = context;
    let { row } = context.found;
    if (row.ended_at === null) {
      if (row.role === "instructor") await requireOtherInstructor(tx, row);
      row = await endNow(context, row, changedBy(actor));
    }
    const [enrollment] = await enrollmentsOf(tx, [row]);
    return present(enrollment, "one row makes one enrollment");
  },
});
