import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { Enrollment, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { bringBack, enrollmentsOf } from "./enrollments.ts";
import { managesCourseOfEnrollment } from "./member-policy.ts";

/** Restarts an ended enrollment with the same role, origin and groups. It's safe to repeat. */
export const restoreEnrollment = operation({
  name: "courses.restoreEnrollment",
  summary: "Puts someone back into a course, with their role, groups, submissions and drafts.",
  kind: "command",
  input: z.strictObject({ enrollmentId: idField("the enrollment") }),
  output: Enrollment,
  policy: managesCourseOfEnrollment,
  refusals: { person_inactive: "failed_precondition", course_full: "failed_precondition" },
  async handle(context) {
    const { actor, tx, found } = context;
    const { person_id: personId, ended_at: endedAt } = found.row;
    if (endedAt !== null && (await peopleByIds(tx, [personId])).get(personId)?.active !== true)
      throw new Refusal("person_inactive", "This person's account is deactivated. Ask an admin.");
    const row = await bringBack(context, found.row, {}, changedBy(actor));
    const [enrollment] = await enrollmentsOf(tx, [row]);
    return present(enrollment, "one row makes one enrollment");
  },
});
