import { z } from "zod";
import { personField } from "#kernel/access/person-field.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { findEnrollment } from "../members/enrollments.ts";
import { operation } from "../tables.ts";
import { changedBy } from "../versions.ts";
import { leaveGroup, membershipIn, placeInGroup, requirePlace } from "./group-members.ts";
import { isStaffOfSet } from "./group-policy.ts";
import { GroupSet, groupSetIdField } from "./group-schema.ts";
import { groupSetOf } from "./groups.ts";

/**
 * Sets a student's group in a set, or removes them from it. The size limit only applies to sign-up, not to instructors.
 */
export const setGroupOfPerson = operation({
  name: "courses.setGroupOfPerson",
  summary: "Adds a student to a group, or moves or removes them.",
  kind: "command",
  input: z.strictObject({
    groupSetId: groupSetIdField,
    personId: personField("the student"),
    groupId: z
      .string()
      .min(1)
      .max(64)
      .nullable()
      .meta({ description: "The group. Null to remove the student from their group." }),
  }),
  output: GroupSet,
  policy: isStaffOfSet,
  refusals: { not_a_student: "failed_precondition", group_full: "failed_precondition" },
  changesGrades: ({ input: { groupSetId, personId }, found: { courseId } }) => ({
    courseId,
    groupSetId,
    studentIds: [personId],
  }),
  async handle(context) {
    const { input, actor, tx, now } = context;
    const { row: set } = context.found;
    const { personId, groupId } = input;
    const where = { courseId: set.course_id, groupSetId: set.id, personId };
    if (groupId === null) {
      await leaveGroup(context, where, changedBy(actor));
      return groupSetOf(tx, set, { actor, now });
    }
    const enrollment = await findEnrollment(tx, set.course_id, personId);
    if (enrollment === null || enrollment.ended_at !== null || enrollment.role !== "student")
      throw new Refusal("not_a_student", "Only students of the course can be in its groups.");
    const group = await tx
      .selectFrom("course_groups")
      .select(["id", "name"])
      .where("id", "=", groupId)
      .where("group_set_id", "=", set.id)
      .where("removed_at", "is", null)
      .executeTakeFirst();
    if (group === undefined) throw invalidField("groupId", "This set doesn't have this group.");
    if ((await membershipIn(tx, set.id, personId))?.group_id !== group.id)
      await requirePlace(tx, group, null);
    await placeInGroup(context, { ...where, groupId: group.id }, changedBy(actor));
    return groupSetOf(tx, set, { actor, now });
  },
});
