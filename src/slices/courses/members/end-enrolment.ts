import { z } from "zod";
import { present } from "#base/assert.ts";
import { Enrolment, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { endNow, enrolmentsOf, requireOtherInstructor } from "./enrolments.ts";
import { managesCourseOfEnrolment } from "./member-policy.ts";

/** Ends an enrollment. The person loses access immediately, and their work is kept. It's safe to repeat. */
export const endEnrolment = operation({
  name: "courses.endEnrolment",
  summary: "Removes someone from a course. They lose access, and their work is kept.",
  kind: "command",
  input: z.strictObject({ enrolmentId: idField("the enrollment") }),
  output: Enrolment,
  policy: managesCourseOfEnrolment,
  refusals: { last_instructor: "failed_precondition" },
  async handle(context) {
    const { actor, tx } = context;
    let { row } = context.found;
    if (row.ended_at === null) {
      if (row.role === "instructor") await requireOtherInstructor(tx, row);
      row = await endNow(context, row, changedBy(actor));
    }
    const [enrolment] = await enrolmentsOf(tx, [row]);
    return present(enrolment, "one row makes one enrollment");
  },
});
