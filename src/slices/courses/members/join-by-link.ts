import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { personOf, signedIn } from "#kernel/declare/policy.ts";
import { findCourse } from "../course/courses.ts";
import { Course } from "../schema.ts";
import { setSections } from "../sections/section-members.ts";
import { operation } from "../tables.ts";
import { linkTokenField } from "./course-link-schema.ts";
import { findLink, linkRefusals, usableLink } from "./course-links.ts";
import { enroll, findEnrollment } from "./enrollments.ts";

/**
 * Enrolls you with the link's role and section. If you're already in the course, nothing changes and the link isn't
 * used up. Otherwise students could pick later dates, and assistants could see more students.
 */
export const joinByLink = operation({
  name: "courses.joinByLink",
  summary: "Joins a course with a link.",
  kind: "command",
  input: z.strictObject({ linkToken: linkTokenField }),
  output: Course,
  policy: signedIn,
  refusals: {
    ...linkRefusals,
    enrollment_ended: "failed_precondition",
    course_full: "failed_precondition",
  },
  async handle(context) {
    const { input, actor, tx, now } = context;
    const { personId } = personOf(actor);
    const found = await findLink(tx, input.linkToken);
    const known = found === null ? null : await findEnrollment(tx, found.course.id, personId);
    // Members can also get to the course with an expired link.
    if (found !== null && known?.ended_at === null) return findCourse(tx, actor, found.course.id);
    const { link, course } = await usableLink(tx, input.linkToken, now);
    if (known?.ended_at != null)
      throw new Refusal(
        "enrollment_ended",
        "You've left this course. Ask an instructor to enroll you again.",
      );
    await tx
      .updateTable("course_links")
      .set({ uses: link.uses + 1 })
      .where("id", "=", link.id)
      .execute();
    await enroll(context, {
      courseId: course.id,
      personId,
      role: link.role,
      by: personId,
      origin: "link",
      originId: link.id,
    });
    if (link.section_id != null)
      await setSections(context, course.id, new Map([[personId, [link.section_id]]]));
    return findCourse(tx, actor, course.id);
  },
});
