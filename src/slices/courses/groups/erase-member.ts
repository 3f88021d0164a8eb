/** Takes an erased person out of their group. The others keep the work and dates that they had through them. */
import { erasedPersonId, rowErasureFor } from "#kernel/declare/person-life.ts";
import { keepAllGroupWork, moveKeptDates } from "../assign/keep-group-work.ts";
import { keepDatesOfMembership } from "../assign/keep-past.ts";
import type { CoursesTables } from "../tables.ts";
import { membershipIn } from "./group-members.ts";

export const eraseGroupMember = rowErasureFor<CoursesTables>()(async (step, [groupSetId], personId) => {
  const member = groupSetId === undefined ? null : await membershipIn(step.tx, groupSetId, personId);
  if (member === null) return false;
  await keepDatesOfMembership(step, { ...member, until: step.now });
  await keepAllGroupWork(step, member.group_id, member.person_id);
  await step.tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", member.group_set_id)
    .where("person_id", "=", personId)
    .execute();
  step.count({ rows: 1 });
  return false;
});

/** Deletes a former membership. The group remembers the dates that it had then. */
export const eraseFormerMember = rowErasureFor<CoursesTables>()(async (step, key, personId) => {
  const member = await step.tx
    .selectFrom("former_group_members")
    .selectAll()
    .where("id", "in", key)
    .where("person_id", "=", personId)
    .executeTakeFirst();
  if (member === undefined) return false;
  await keepDatesOfMembership(step, member);
  await step.tx.deleteFrom("former_group_members").where("id", "=", member.id).execute();
  step.count({ rows: 1 });
  return false;
});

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
  await moveKeptDates(tx, { from: personId, into: erasedPersonId }, [row.course_id], isFormer);
  count({ rows: 1 });
  return false;
});

/** Deletes the dates that the person has by name. If a group has kept them, they stay, like those of a deleted section. */
export const eraseAssignee = rowErasureFor<CoursesTables>()(async ({ tx, newId, count }, key, personId) => {
  const row = await tx
    .selectFrom("assignees")
    .select(["id", "course_id", "activity_id"])
    .where("id", "in", key)
    .where("assignee_id", "=", personId)
    .executeTakeFirst();
  if (row === undefined) return false;
  const into = newId();
  if (await moveKeptDates(tx, { from: personId, into }, [row.course_id], (id) => id === row.activity_id))
    await tx
      .updateTable("assignees")
      .set({ kind: "section", assignee_id: into })
      .where("id", "=", row.id)
      .execute();
  else await tx.deleteFrom("assignees").where("id", "=", row.id).execute();
  count({ rows: 1 });
  return false;
});
