import { z } from "zod";
import { present } from "#base/assert.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { enrollmentStarted } from "../events.ts";
import { membershipIn, placeInGroup } from "../groups/group-members.ts";
import { Enrollment, idField } from "../schema.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { enrollmentsOf, requireRoom } from "./enrollments.ts";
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
    const { actor, tx, emit } = context;
    const { row } = context.found;
    const endedAt = row.ended_at;
    if (endedAt !== null) {
      const { id, course_id: courseId, person_id: personId, role, origin } = row;
      const person = (await peopleByIds(tx, [personId])).get(personId);
      if (person?.active !== true)
        throw new Refusal("person_inactive", "This person's account is deactivated. Ask an admin.");
      await requireRoom(tx, courseId);
      row.ended_at = null;
      row.ended_by = null;
      await tx
        .updateTable("enrollments")
        .set({ ended_at: null, ended_by: null })
        .where("id", "=", id)
        .execute();
      emit(enrollmentStarted, { enrollmentId: id, courseId, personId, role, origin, isFirst: false });
      const left = await tx
        .selectFrom("former_group_members")
        .innerJoin("course_groups", "course_groups.id", "former_group_members.group_id")
        .innerJoin("group_sets", "group_sets.id", "former_group_members.group_set_id")
        .select(["former_group_members.group_id as groupId", "group_sets.id as groupSetId"])
        .where("former_group_members.person_id", "=", personId)
        .where("former_group_members.until", "=", endedAt)
        .where("group_sets.course_id", "=", courseId)
        .where("course_groups.removed_at", "is", null)
        .execute();
      for (const { groupId, groupSetId } of left)
        if ((await membershipIn(tx, groupSetId, personId)) === null)
          await placeInGroup(context, { courseId, groupSetId, groupId, personId }, changedBy(actor));
    }
    const [enrollment] = await enrollmentsOf(tx, [row]);
    return present(enrollment, "one row makes one enrollment");
  },
});
