/** Merges two accounts of one person in courses: the better enrollment in each course, and one group per set. */

import type { Kysely } from "kysely";
import { courseRoles } from "#contributions/membership.ts";
import { type AccountMerge, conflictsShownMax, type MergeConflict } from "#kernel/declare/person-life.ts";
import { courseNameOf } from "../course/courses.ts";
import { enrollmentRoleChanged } from "../events.ts";
import {
  addFormerMembers,
  leaveGroupsOfCourse,
  membershipIn,
  type Writing,
} from "../groups/group-members.ts";
import { uniteAbsences } from "../members/absences.ts";
import { mergingObligations } from "../obligations/merge.ts";
import { renameAssignee } from "../obligations/update.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables, EnrollmentsTable, GroupMembersTable } from "../tables.ts";

type Db = Kysely<CoursesTables>;

/**
 * Merges the next course that both accounts are in. Returns whether there was one. It runs before their submissions and extensions
 * are merged, because the person's dates depend on which account had them.
 */
export async function mergeInCourses(step: Writing, merge: AccountMerge): Promise<boolean> {
  const [pair] = await bothEnrolled(step.tx, merge, 1);
  if (pair === undefined) return false;
  const { tx } = step;
  const { course_id: courseId, person_id: personId } = pair.into;
  await mergingObligations(step, courseId, merge, async () => {
    await uniteEnrollments(step, pair);
    const sectionIds = (await sectionIdsByPerson(tx, [courseId], [merge.from])).get(merge.from) ?? [];
    for (const section_id of sectionIds)
      await tx
        .insertInto("section_members")
        .values({ section_id, person_id: personId, course_id: courseId })
        .onConflict((conflict) => conflict.doNothing())
        .execute();
    const memberships = await tx
      .selectFrom("group_members")
      .selectAll()
      .where("person_id", "=", merge.from)
      .where("group_set_id", "in", tx.selectFrom("group_sets").select("id").where("course_id", "=", courseId))
      .execute();
    for (const from of memberships) await moveMembership(step, from, merge);
  });
  if (betterEnrollment(pair.into, pair.from).role !== "student")
    await leaveGroupsOfCourse(step, { courseId, personId }, merge.by);
  return true;
}

/** Groups may have kept the dates that the old account has by name. */
export async function renameInCourses({ tx }: Writing, merge: AccountMerge): Promise<boolean> {
  const enrollments = tx
    .selectFrom("enrollments")
    .select("course_id")
    .where("person_id", "in", [merge.from, merge.into]);
  for (const { course_id } of await enrollments.execute()) await renameAssignee(tx, course_id, merge);
  return false;
}

interface Pair<Row> {
  readonly from: Row;
  readonly into: Row;
}

/** The higher role wins, but an active enrollment always wins over an ended one. */
export function betterEnrollment<Row extends Pick<EnrollmentsTable, "role" | "ended_at">>(
  one: Row,
  other: Row,
): Row {
  if ((one.ended_at === null) !== (other.ended_at === null)) return one.ended_at === null ? one : other;
  return courseRoles.indexOf(other.role) < courseRoles.indexOf(one.role) ? other : one;
}

async function uniteEnrollments(step: Writing, { from, into }: Pair<EnrollmentsTable>): Promise<void> {
  const { tx, emit } = step;
  const { course_id: courseId, person_id: personId } = into;
  const { role, origin, ended_at, ended_by } = betterEnrollment(into, from);
  const limited = from.limited || into.limited;
  const absences = uniteAbsences([from, into], role === "student" && ended_at === null, step.now);
  await tx.deleteFrom("enrollments").where("id", "=", from.id).execute();
  await tx
    .updateTable("enrollments")
    .set({ role, origin, ended_at, ended_by, limited, absences, since: Math.min(from.since, into.since) })
    .where("id", "=", into.id)
    .execute();
  if (role !== into.role) emit(enrollmentRoleChanged, { enrollmentId: into.id, courseId, personId, role });
}

/** The kept account stays in its group, if it has one. The other membership is then recorded as a former one. */
async function moveMembership(
  step: Writing,
  from: GroupMembersTable,
  { into, by }: AccountMerge,
): Promise<void> {
  const { tx } = step;
  const kept = await membershipIn(tx, from.group_set_id, into);
  await tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", from.group_set_id)
    .where("person_id", "=", from.person_id)
    .execute();
  const moved = { ...from, person_id: into };
  if (kept !== null && kept.group_id !== from.group_id) return addFormerMembers(step, [moved], by);
  const since = Math.min(from.since, kept?.since ?? Infinity);
  await tx
    .insertInto("group_members")
    .values({ ...moved, since })
    .onConflict((conflict) => conflict.columns(["group_set_id", "person_id"]).doUpdateSet({ since }))
    .execute();
}

/** What to tell people before a merge: different roles, and groups that one of the accounts leaves. */
export async function conflictsInCourses(db: Db, merge: AccountMerge): Promise<MergeConflict[]> {
  const enrolled = (await bothEnrolled(db, merge, conflictsShownMax)).filter(
    ({ from, into }) => from.role !== into.role || (from.ended_at === null) !== (into.ended_at === null),
  );
  const grouped = (await bothInGroups(db, merge, conflictsShownMax)).filter(
    ({ from, into }) => from.group_id !== into.group_id,
  );
  const courseIds = enrolled.map(({ into }) => into.course_id);
  const courses =
    courseIds.length === 0
      ? []
      : await db.selectFrom("courses").selectAll().where("id", "in", courseIds).execute();
  const titles = new Map(
    courses.map((course) => {
      const { code, title } = courseNameOf(course);
      return [course.id, `${code} · ${title}`];
    }),
  );
  const groupIds = grouped.flatMap(({ from, into }) => [from.group_id, into.group_id]);
  const groups =
    groupIds.length === 0
      ? []
      : await db
          .selectFrom("course_groups")
          .innerJoin("group_sets", "group_sets.id", "course_groups.group_set_id")
          .select(["course_groups.id as id", "course_groups.name as name", "group_sets.name as setName"])
          .where("course_groups.id", "in", groupIds)
          .execute();
  const groupOf = (id: string) => groups.find((group) => group.id === id);
  const describeRole = ({ role, ended_at }: EnrollmentsTable) =>
    ended_at === null ? role : `${role} (ended)`;
  return [
    ...enrolled.map(({ from, into }) => ({
      code: "roles_differ",
      about: titles.get(into.course_id) ?? "",
      into: describeRole(into),
      from: describeRole(from),
      result: describeRole(betterEnrollment(into, from)),
    })),
    ...grouped.map(({ from, into }) => ({
      code: "groups_differ",
      about: groupOf(into.group_id)?.setName ?? "",
      into: groupOf(into.group_id)?.name ?? "",
      from: groupOf(from.group_id)?.name ?? "",
      result: groupOf(into.group_id)?.name ?? "",
    })),
  ];
}

async function bothEnrolled(
  db: Db,
  { from, into }: AccountMerge,
  limit: number,
): Promise<Pair<EnrollmentsTable>[]> {
  const theirs = await db
    .selectFrom("enrollments")
    .selectAll()
    .where("person_id", "=", from)
    .where("course_id", "in", (sub) =>
      sub.selectFrom("enrollments as kept").select("kept.course_id").where("kept.person_id", "=", into),
    )
    .orderBy("course_id")
    .limit(limit)
    .execute();
  if (theirs.length === 0) return [];
  const kept = await db
    .selectFrom("enrollments")
    .selectAll()
    .where("person_id", "=", into)
    .where(
      "course_id",
      "in",
      theirs.map((row) => row.course_id),
    )
    .execute();
  return theirs.flatMap((row) => {
    const other = kept.find(({ course_id }) => course_id === row.course_id);
    return other === undefined ? [] : [{ from: row, into: other }];
  });
}

async function bothInGroups(
  db: Db,
  { from, into }: AccountMerge,
  limit: number,
): Promise<Pair<GroupMembersTable>[]> {
  const theirs = await db
    .selectFrom("group_members")
    .selectAll()
    .where("person_id", "=", from)
    .where("group_set_id", "in", (sub) =>
      sub.selectFrom("group_members as kept").select("kept.group_set_id").where("kept.person_id", "=", into),
    )
    .orderBy("group_set_id")
    .limit(limit)
    .execute();
  if (theirs.length === 0) return [];
  const kept = await db
    .selectFrom("group_members")
    .selectAll()
    .where("person_id", "=", into)
    .where(
      "group_set_id",
      "in",
      theirs.map((row) => row.group_set_id),
    )
    .execute();
  return theirs.flatMap((row) => {
    const other = kept.find(({ group_set_id }) => group_set_id === row.group_set_id);
    return other === undefined ? [] : [{ from: row, into: other }];
  });
}
