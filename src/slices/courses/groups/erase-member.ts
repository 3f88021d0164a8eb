/** Takes an erased person out of their group. The others keep the work and dates that they had through them. */
import { rowErasureFor } from "#kernel/declare/person-life.ts";
import { keepAllGroupWork } from "../assign/keep-group-work.ts";
import type { CoursesTables } from "../tables.ts";
import { membershipIn } from "./group-members.ts";

export const eraseGroupMember = rowErasureFor<CoursesTables>()(async (step, [groupSetId], personId) => {
  const member = groupSetId === undefined ? null : await membershipIn(step.tx, groupSetId, personId);
  if (member === null) return false;
  await keepAllGroupWork(step, member.group_id);
  await step.tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", member.group_set_id)
    .where("person_id", "=", personId)
    .execute();
  step.count({ rows: 1 });
  return false;
});
