/** Adds people to groups and removes them. */

import type { Kysely } from "kysely";
import { workProgress } from "#contributions/work-limits.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { groupJoined, groupLeft } from "../events.ts";
import type { AssignStep } from "../obligations/terms.ts";
import { keepingObligations } from "../obligations/update.ts";
import type { CoursesTables, GroupMembersTable } from "../tables.ts";
import { groupMembersMax } from "./group-schema.ts";

type Db = Kysely<CoursesTables>;
/** What writing needs from a command or a background step. */
export type Writing = Pick<Step<CoursesTables>, "tx" | "now" | "newId" | "emit"> & Pick<AssignStep, "slices">;

export interface GroupRef {
  readonly courseId: string;
  readonly groupSetId: string;
  readonly groupId: string;
  readonly personId: string;
}

/** Adds someone to a group and removes them from any other in the set. If they're already in it, nothing changes. */
export async function placeInGroup(writing: Writing, place: GroupRef, by: string): Promise<void> {
  const { courseId, groupSetId, groupId, personId } = place;
  const known = await membershipIn(writing.tx, groupSetId, personId);
  if (known?.group_id === groupId) return;
  const change = { courseId, only: { groupSetId }, studentIds: [personId], joinedIds: [groupId] };
  await keepingObligations(writing, change, async () => {
    if (known !== null) await endMembership(writing, courseId, known, by);
    await addMember(writing, place);
  });
}

/** Adds someone who has no group in the set. Call it within `keepingObligations`. */
export async function addMember({ tx, now, emit }: Writing, place: GroupRef): Promise<void> {
  const { courseId, groupSetId, groupId, personId } = place;
  await tx
    .insertInto("group_members")
    .values({ group_set_id: groupSetId, person_id: personId, group_id: groupId, since: now })
    .execute();
  emit(groupJoined, { groupId, groupSetId, courseId, personId });
}

/** Removes someone from their group in the set, if they have one. */
export async function leaveGroup(
  writing: Writing,
  { courseId, groupSetId, personId }: Omit<GroupRef, "groupId">,
  by: string,
): Promise<void> {
  const known = await membershipIn(writing.tx, groupSetId, personId);
  if (known === null) return;
  const change = { courseId, only: { groupSetId }, studentIds: [personId] };
  await keepingObligations(writing, change, () => endMembership(writing, courseId, known, by));
}

async function endMembership(writing: Writing, courseId: string, member: GroupMembersTable, by: string) {
  const { group_set_id, group_id, person_id } = member;
  await addFormerMembers(writing, [member], by);
  await writing.tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", group_set_id)
    .where("person_id", "=", person_id)
    .execute();
  writing.emit(groupLeft, { groupId: group_id, groupSetId: group_set_id, courseId, personId: person_id });
}

/** Removes someone from all groups of a course when they no longer take it. */
export async function leaveGroupsOfCourse(
  writing: Writing,
  { courseId, personId }: { readonly courseId: string; readonly personId: string },
  by: string,
): Promise<void> {
  const sets = await writing.tx
    .selectFrom("group_members")
    .innerJoin("group_sets", "group_sets.id", "group_members.group_set_id")
    .select("group_members.group_set_id as groupSetId")
    .where("group_members.person_id", "=", personId)
    .where("group_sets.course_id", "=", courseId)
    .execute();
  for (const { groupSetId } of sets) await leaveGroup(writing, { courseId, groupSetId, personId }, by);
}

/** Someone's membership in a group set, or null. */
export async function membershipIn(
  db: Db,
  groupSetId: string,
  personId: string,
): Promise<GroupMembersTable | null> {
  const row = await db
    .selectFrom("group_members")
    .selectAll()
    .where("group_set_id", "=", groupSetId)
    .where("person_id", "=", personId)
    .executeTakeFirst();
  return row ?? null;
}

/** Refuses with `group_full` if a group has `sizeMax` members, or as many as any group can have. */
export async function requirePlace(
  db: Db,
  group: { readonly id: string; readonly name: string },
  sizeMax: number | null,
): Promise<void> {
  const { members } = await db
    .selectFrom("group_members")
    .select((each) => each.fn.countAll<number>().as("members"))
    .where("group_id", "=", group.id)
    .executeTakeFirstOrThrow();
  if (Number(members) >= (sizeMax ?? groupMembersMax))
    throw new Refusal("group_full", `${group.name} is full. Choose another group.`);
}

/** Refuses with `work_begun` if a student would take what they know of their group's work to another group. */
export async function requireFreeToLeave(
  { tx: database, slices, now }: Writing,
  member: Omit<GroupRef, "groupId">,
): Promise<void> {
  const title = await workProgress.of(slices)[0]?.unfinishedWork({ database, slices, now }, member);
  if (title !== undefined)
    throw new Refusal(
      "work_begun",
      `Your group has begun “${title}”, so you can't leave it on your own. Ask your instructor to move you.`,
    );
}

/** Records that these memberships end now, because of the person `by`. */
export async function addFormerMembers(
  { tx, now, newId }: Pick<Writing, "tx" | "now" | "newId">,
  members: readonly GroupMembersTable[],
  by: string,
): Promise<void> {
  if (members.length === 0) return;
  await tx
    .insertInto("former_group_members")
    .values(
      members.map(({ group_set_id, group_id, person_id, since }) => ({
        id: newId(),
        group_set_id,
        group_id,
        person_id,
        since,
        until: now,
        ended_by: by,
      })),
    )
    .execute();
}
