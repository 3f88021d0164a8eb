/** What other slices may know about groups: who is in which. */
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { CoursesTables } from "../tables.ts";
import type { GroupName } from "./group-schema.ts";

export interface GroupOfPerson extends GroupName {
  readonly groupSetId: string;
}

/** A person's current groups in a course, at most one per set. */
export async function groupsOfPerson(
  database: Database,
  courseId: string,
  personId: string,
): Promise<GroupOfPerson[]> {
  return (await groupsOfPersonByCourse(database, [courseId], personId)).get(courseId) ?? [];
}

/** The same for several courses, in one query. */
export async function groupsOfPersonByCourse(
  database: Database,
  courseIds: readonly string[],
  personId: string,
): Promise<ReadonlyMap<string, GroupOfPerson[]>> {
  const groups = new Map(courseIds.map((id): [string, GroupOfPerson[]] => [id, []]));
  if (groups.size === 0) return groups;
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .innerJoin("course_groups", "course_groups.id", "group_members.group_id")
    .innerJoin("group_sets", "group_sets.id", "group_members.group_set_id")
    .select([
      "group_sets.course_id as courseId",
      "group_members.group_set_id as groupSetId",
      "course_groups.id as groupId",
      "course_groups.name as name",
    ])
    .where("group_members.person_id", "=", personId)
    .where("group_sets.course_id", "in", courseIds)
    .where("group_sets.removed_at", "is", null)
    .orderBy("group_members.group_set_id")
    .execute();
  for (const { courseId, ...group } of rows) groups.get(courseId)?.push(group);
  return groups;
}

/** A person's current groups in all courses, by group set. */
export async function groupsOfPersonAnywhere(
  database: Database,
  personId: string,
): Promise<ReadonlyMap<string, string>> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select(["group_set_id", "group_id"])
    .where("person_id", "=", personId)
    .execute();
  return new Map(rows.map((row) => [row.group_set_id, row.group_id]));
}

/** A person's current group in a set. Null if they have none, or if the set was removed. */
export async function groupIn(
  database: Database,
  groupSetId: string,
  personId: string,
): Promise<GroupName | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .innerJoin("course_groups", "course_groups.id", "group_members.group_id")
    .innerJoin("group_sets", "group_sets.id", "group_members.group_set_id")
    .select(["course_groups.id as groupId", "course_groups.name as name"])
    .where("group_members.group_set_id", "=", groupSetId)
    .where("group_members.person_id", "=", personId)
    .where("group_sets.removed_at", "is", null)
    .executeTakeFirst();
  return row ?? null;
}

/** The ids of a group's current members, in the order in which they joined. */
export async function membersOfGroup(database: Database, groupId: string): Promise<string[]> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select("person_id")
    .where("group_id", "=", groupId)
    .orderBy("since")
    .orderBy("person_id")
    .execute();
  return rows.map(({ person_id }) => person_id);
}

/** The current members of all groups in a set, by group. Saves lists from asking group by group. */
export async function membersBySet(
  database: Database,
  groupSetId: string,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select(["group_id", "person_id"])
    .where("group_set_id", "=", groupSetId)
    .orderBy("since")
    .orderBy("person_id")
    .execute();
  return new Map(
    [...Map.groupBy(rows, (row) => row.group_id)].map(([groupId, members]) => [
      groupId,
      members.map(({ person_id }) => person_id),
    ]),
  );
}

export interface GroupFacts extends GroupName {
  readonly groupSetId: string;
  readonly courseId: string;
}

/** The `groupIds` that exist, including removed ones, with their sets and courses. */
export async function groupsByIds(
  database: Database,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, GroupFacts>> {
  if (groupIds.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("course_groups")
    .innerJoin("group_sets", "group_sets.id", "course_groups.group_set_id")
    .select([
      "course_groups.id as groupId",
      "course_groups.name as name",
      "course_groups.group_set_id as groupSetId",
      "group_sets.course_id as courseId",
    ])
    .where("course_groups.id", "in", [...new Set(groupIds)])
    .execute();
  return new Map(rows.map((row) => [row.groupId, row]));
}

/** The name and course of a group set. Null if it doesn't exist or was removed. */
export async function groupSetById(
  database: Database,
  groupSetId: string,
): Promise<{ readonly groupSetId: string; readonly courseId: string; readonly name: string } | null> {
  const row = await tablesOf<CoursesTables>(database)
    .selectFrom("group_sets")
    .select(["id as groupSetId", "course_id as courseId", "name"])
    .where("id", "=", groupSetId)
    .where("removed_at", "is", null)
    .executeTakeFirst();
  return row ?? null;
}

/** The groups that still exist in the course, with their names. For rules that mention groups. */
export async function groupNamesOf(
  database: Database,
  courseId: string,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (groupIds.length === 0) return new Map();
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("course_groups")
    .innerJoin("group_sets", "group_sets.id", "course_groups.group_set_id")
    .select(["course_groups.id as id", "course_groups.name as name"])
    .where("course_groups.id", "in", groupIds)
    .where("group_sets.course_id", "=", courseId)
    .where("course_groups.removed_at", "is", null)
    .where("group_sets.removed_at", "is", null)
    .execute();
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** The members of a group whose id comes from a request. The result is empty if the group belongs to another course. */
export async function membersInCourse(
  database: Database,
  courseId: string,
  groupId: string,
): Promise<ReadonlySet<string>> {
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .innerJoin("group_sets", "group_sets.id", "group_set_id")
    .select("person_id")
    .where("group_id", "=", groupId)
    .where("group_sets.course_id", "=", courseId)
    .execute();
  return new Set(rows.map((row) => row.person_id));
}

/** The current members of each group, in one query. */
export async function membersOfGroups(
  database: Database,
  groupIds: readonly string[],
): Promise<ReadonlyMap<string, ReadonlySet<string>>> {
  const members = new Map(groupIds.map((id) => [id, new Set<string>()]));
  if (groupIds.length === 0) return members;
  const rows = await tablesOf<CoursesTables>(database)
    .selectFrom("group_members")
    .select(["group_id", "person_id"])
    .where("group_id", "in", groupIds)
    .execute();
  for (const { group_id, person_id } of rows) members.get(group_id)?.add(person_id);
  return members;
}

/** Who is in which group of a course. */
export function membershipsIn(database: Database, courseId: string) {
  return tablesOf<CoursesTables>(database)
    .selectFrom("group_sets")
    .innerJoin("course_groups", "course_groups.group_set_id", "group_sets.id")
    .innerJoin("group_members", "group_members.group_id", "course_groups.id")
    .select(["group_id", "course_groups.name as name", "person_id"])
    .where("group_sets.course_id", "=", courseId)
    .execute();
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
