/** Takes an erased person out of their group. The others keep the work and dates that they had through them. */
import { erasedPersonId, rowErasureFor } from "#kernel/declare/person-life.ts";
import { dropName } from "../obligations/merge.ts";
import { keepDatesOfGroup, renameAssignee } from "../obligations/update.ts";
import type { CoursesTables } from "../tables.ts";
import { membershipIn } from "./group-members.ts";
import { groupsByIds } from "./groups-of-people.ts";

export const eraseGroupMember = rowErasureFor<CoursesTables>()(
  async ({ tx, count }, [groupSetId], personId) => {
    const member = groupSetId === undefined ? null : await membershipIn(tx, groupSetId, personId);
    if (member === null) return false;
    for (const { courseId, groupId } of (await groupsByIds(tx, [member.group_id])).values())
      await keepDatesOfGroup(tx, courseId, groupId);
    await tx
      .deleteFrom("group_members")
      .where("group_set_id", "=", member.group_set_id)
      .where("person_id", "=", personId)
      .execute();
    count({ rows: 1 });
    return false;
  },
);

/** Deletes an enrollment. Groups may still refer to dates by name that the person no longer has, and must forget whose they were. */
export const eraseEnrollment = rowErasureFor<CoursesTables>()(async ({ tx, count }, key, personId) => {
  const row = await tx
    .deleteFrom("enrollments")
    .where("id", "in", key)
    .where("person_id", "=", personId)
    .returning("course_id")
    .executeTakeFirst();
  if (row === undefined) return false;
  const named = await tx
    .selectFrom("assignees")
    .select("activity_id")
    .where("course_id", "=", row.course_id)
    .where("assignee_id", "=", personId)
    .execute();
  const isFormer = (id: string) => named.every(({ activity_id }) => activity_id !== id);
  await renameAssignee(tx, row.course_id, { from: personId, into: erasedPersonId }, isFormer);
  count({ rows: 1 });
  return false;
});

export const eraseAssignee = rowErasureFor<CoursesTables>()(async (step, key, personId) => {
  const row = await step.tx
    .selectFrom("assignees")
    .selectAll()
    .where("id", "in", key)
    .where("assignee_id", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return false;
  await dropName(step, row);
  step.count({ rows: 1 });
  return false;
});
