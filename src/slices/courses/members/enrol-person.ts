import { z } from "zod";
import { present } from "#base/assert.ts";
import { CourseRole } from "#contributions/membership.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { emailField, personByEmail } from "#slices/identity/api.ts";
import { activeRole } from "../course/courses.ts";
import { managesCourse } from "../policy.ts";
import { courseIdField, Enrolment } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { enrol, enrolmentsOf } from "./enrolments.ts";

/** Enrolls someone from the school by email address. If they're already in the course, changes their role. */
export const enrolPerson = operation({
  name: "courses.enrolPerson",
  summary: "Enrolls someone from the school in a course, or changes their role in it.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField, email: emailField, role: CourseRole }),
  output: Enrolment,
  policy: managesCourse,
  refusals: {
    unknown_person: "not_found",
    person_inactive: "failed_precondition",
    last_instructor: "failed_precondition",
    course_full: "failed_precondition",
  },
  async handle(context) {
    const { input, actor, tx } = context;
    const { courseId, role } = input;
    const person = await personByEmail(tx, input.email);
    if (person === null)
      throw new Refusal(
        "unknown_person",
        "No one at the school has this email address. Ask an admin to add them first.",
        { kind: "not_found" },
      );
    if (!person.active)
      throw new Refusal("person_inactive", `${person.name}'s account is deactivated. Ask an admin.`);
    const own = await activeRole(tx, actor, courseId);
    const origin = own === "instructor" ? "instructor" : "admin";
    const row = await enrol(context, { courseId, personId: person.id, role, origin, by: changedBy(actor) });
    const [enrolment] = await enrolmentsOf(tx, [row]);
    return present(enrolment, "one row makes one enrollment");
  },
});
