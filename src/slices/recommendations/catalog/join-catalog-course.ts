import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { courseIdField, joinCourseAs } from "#slices/courses/api.ts";
import { CatalogCourse } from "../schema.ts";
import { operation } from "../tables.ts";
import { describeCourse, listedCourses } from "./catalog.ts";

/** Enrolls you as a student in an open course. If you're already in it, nothing changes. */
export const joinCatalogCourse = operation({
  name: "recommendations.joinCatalogCourse",
  summary: "Joins a course from the catalog as a student, if it's open to everyone at the school.",
  kind: "command",
  input: z.strictObject({ courseId: courseIdField }),
  output: CatalogCourse,
  policy: signedIn,
  refusals: {
    not_in_catalog: "not_found",
    join_code_needed: "failed_precondition",
    enrollment_ended: "failed_precondition",
    course_full: "failed_precondition",
  },
  async handle(context) {
    const { input, actor, tx, now } = context;
    const { personId } = personOf(actor);
    const [course] = await listedCourses(tx, now, input.courseId);
    // The same for an unknown id, so that it doesn't reveal hidden courses.
    if (course === undefined)
      throw new Refusal("not_in_catalog", "This course isn't in the catalog.", { kind: "not_found" });
    if (!course.isOpen)
      throw new Refusal("join_code_needed", "You need a join code for this course. Ask its instructor.");
    await joinCourseAs(context, { courseId: course.courseId, personId, role: "student", origin: "catalog" });
    return describeCourse(tx, course, personId);
  },
});
