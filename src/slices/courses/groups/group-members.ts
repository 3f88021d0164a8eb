/**
 * Adds people to groups and removes them. We remember former members, because the group's submissions are also theirs.
 */

import type { Kysely } from "kysely";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Step } from "#kernel/declare/step.ts";
import { keepGroupWork } from "../assign/keep-group-work.ts";
import type { AssignStep } from "../assign/keep-work.ts";
import { groupJoined, groupLeft } from "../events.ts";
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
  const { tx, now, emit } = writing;
  const { courseId, groupSetId, groupId, personId } = place;
  const known = await membershipIn(tx, groupSetId, personId);
  if (known?.group_id === groupId) return;
  if (known !== null) await remember(writing, courseId, known, by);
  const fresh = { group_id: groupId, since: now };
  await tx
    .insertInto("group_members")
    .values({ group_set_id: groupSetId, person_id: personId, ...fresh })
    .onConflict((conflict) => conflict.columns(["group_set_id", "person_id"]).doUpdateSet(fresh))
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
  await remember(writing, courseId, known, by);
  await writing.tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", groupSetId)
    .where("person_id", "=", personId)
    .execute();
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

/** Records a membership that is about to end as a former one. */
async function remember(
  writing: Writing,
  courseId: string,
  member: GroupMembersTable,
  by: string,
): Promise<void> {
  const { group_set_id, group_id, person_id } = member;
  await keepGroupWork(writing, group_id, person_id);
  await addFormerMembers(writing, [member], by);
  writing.emit(groupLeft, { groupId: group_id, groupSetId: group_set_id, courseId, personId: person_id });
}

/** The groups that these people are in now, in these sets. */
export async function currentMemberships(
  database: Database,
  setIds: readonly string[],
  personIds: readonly string[],
) {
  if (setIds.length === 0 || personIds.length === 0) return [];
  return tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select(["group_set_id", "group_id", "person_id", "since"])
    .where("person_id", "in", personIds)
    .where("group_set_id", "in", setIds)
    .execute();
}

/** The earlier memberships of these people in these sets. */
export async function formerMemberships(
  database: Database,
  setIds: readonly string[],
  personIds: readonly string[],
) {
  if (setIds.length === 0 || personIds.length === 0) return [];
  return tablesOf<CoursesTables>(database)
    .selectFrom("former_group_members")
    .select(["group_set_id", "group_id", "person_id", "since", "until", "ended_by"])
    .where("person_id", "in", personIds)
    .where("group_set_id", "in", setIds)
    .execute();
}
