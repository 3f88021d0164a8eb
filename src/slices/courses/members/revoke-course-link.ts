import { z } from "zod";
import { present } from "#base/assert.ts";
import { courseLinkRevoked } from "../events.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { CourseLink, courseLinkIdField } from "./course-link-schema.ts";
import { linksOf } from "./course-links.ts";
import { managesCourseOfLink } from "./member-policy.ts";

/**
 * Revokes an invitation link. No one can join with it anymore, even if they're already waiting to be admitted. People who
 * have joined stay in the course. It's safe to repeat.
 */
export const revokeCourseLink = operation({
  name: "courses.revokeCourseLink",
  summary: "Revokes a join link. People who already joined stay in the course.",
  kind: "command",
  input: z.strictObject({ linkId: courseLinkIdField }),
  output: CourseLink,
  policy: managesCourseOfLink,
  async handle({ found: { row }, actor, tx, now, emit }) {
    if (row.revoked_at === null) {
      row.revoked_at = now;
      row.revoked_by = changedBy(actor);
      const { revoked_at, revoked_by } = row;
      await tx.updateTable("course_links").set({ revoked_at, revoked_by }).where("id", "=", row.id).execute();
      await tx.deleteFrom("join_requests").where("link_id", "=", row.id).execute();
      emit(courseLinkRevoked, { linkId: row.id, courseId: row.course_id });
    }
    const [link] = await linksOf(tx, [row], now);
    return present(link, "one row makes one link");
  },
});
