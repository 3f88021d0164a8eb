/** Merges two accounts of one person in courses: the better enrollment in each course, and one group per set. */

import type { Kysely } from "kysely";
import { courseRoles } from "#contributions/membership.ts";
import { type AccountMerge, conflictsShownMax, type MergeConflict } from "#kernel/declare/person-life.ts";
import { keepAllGroupWork, moveKeptDates } from "../assign/keep-group-work.ts";
import { unitePast } from "../assign/keep-past.ts";
import { uniteOwnDates } from "../assign/merge-dates.ts";
import { courseNameOf } from "../course/courses.ts";
import { enrollmentRoleChanged } from "../events.ts";
import { addFormerMembers, leaveGroupsOfCourse, type Writing } from "../groups/group-members.ts";
import { uniteAbsences } from "../members/absences.ts";
import type { CoursesTables, EnrollmentsTable, GroupMembersTable } from "../tables.ts";

type Db = Kysely<CoursesTables>;

const coursesPerStep = 20;

/**
 * Decides which dates the person keeps in the next courses that both accounts are in. Returns whether there are more. It runs before
 * their submissions and extensions are merged, because those dates depend on which account had them.
 */
export async function unitePastInCourses(step: Writing, merge: AccountMerge): Promise<boolean> {
  const pairs = await bothEnrolled(step.tx, merge, coursesPerStep, { skipsUnited: true });
  for (const { from, into } of pairs) {
    await unitePast(step, into.course_id, { from, into });
    // An interrupted merge starts over, when some work may have moved already. This empty row tells it that the course is done.
    await step.tx
      .insertInto("kept_activities")
      .values({
        id: from.id,
        course_id: from.course_id,
        student_id: from.person_id,
        activities: [],
        changed_at: null,
        section_ids_before: null,
      })
      .execute();
  }
  return pairs.length === coursesPerStep;
}

/** Merges the next courses and group sets that both accounts are in. Returns whether there are more. */
export async function mergeInCourses(step: Writing, merge: AccountMerge): Promise<boolean> {
  // One of the accounts can have been enrolled somewhere since the merge began.
  if (await unitePastInCourses(step, merge)) return true;
  const pairs = await bothEnrolled(step.tx, merge, coursesPerStep);
  for (const pair of pairs) await uniteEnrollments(step, pair, merge);
  const groups = await bothInGroups(step.tx, merge, coursesPerStep);
  for (const pair of groups) await leaveOtherGroup(step, pair, merge);
  await uniteOwnDates(step, merge);
  const enrollments = await step.tx
    .selectFrom("enrollments")
    .select("course_id")
    .where("person_id", "in", [merge.from, merge.into])
    .execute();
  await moveKeptDates(
    step.tx,
    merge,
    enrollments.map((row) => row.course_id),
  );
  return pairs.length === coursesPerStep || groups.length === coursesPerStep;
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

async function uniteEnrollments(
  step: Writing,
  { from, into }: Pair<EnrollmentsTable>,
  merge: AccountMerge,
): Promise<void> {
  const { tx, emit } = step;
  const { course_id: courseId, person_id: personId } = into;
  const { role, origin, ended_at, ended_by } = betterEnrollment(into, from);
  const limited = from.limited || into.limited;
  const absences = uniteAbsences([from, into], role === "student" && ended_at === null, step.now);
  await tx.deleteFrom("kept_activities").where("id", "=", from.id).execute();
  await tx.deleteFrom("enrollments").where("id", "=", from.id).execute();
  await tx
    .updateTable("enrollments")
    .set({ role, origin, ended_at, ended_by, limited, absences, since: Math.min(from.since, into.since) })
    .where("id", "=", into.id)
    .execute();
  if (role !== "student")
    for (const { person_id } of [from, into])
      await leaveGroupsOfCourse(step, { courseId, personId: person_id }, merge.by);
  if (role !== into.role) emit(enrollmentRoleChanged, { enrollmentId: into.id, courseId, personId, role });
}

/** The kept account stays in its group. The other membership is recorded as a former one, for work submitted there. */
async function leaveOtherGroup(
  step: Writing,
  { from, into }: Pair<GroupMembersTable>,
  { by }: AccountMerge,
): Promise<void> {
  const { tx } = step;
  if (from.group_id !== into.group_id) await keepAllGroupWork(step, from.group_id, from.person_id);
  await tx
    .deleteFrom("group_members")
    .where("group_set_id", "=", from.group_set_id)
    .where("person_id", "=", from.person_id)
    .execute();
  if (from.group_id === into.group_id) {
    await tx
      .updateTable("group_members")
      .set({ since: Math.min(from.since, into.since) })
      .where("group_set_id", "=", into.group_set_id)
      .where("person_id", "=", into.person_id)
      .execute();
    return;
  }
  await addFormerMembers(step, [{ ...from, person_id: into.person_id }], by);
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
  { skipsUnited = false } = {},
): Promise<Pair<EnrollmentsTable>[]> {
  const theirs = await db
    .selectFrom("enrollments")
    .selectAll()
    .where("person_id", "=", from)
    .where("course_id", "in", (sub) =>
      sub.selectFrom("enrollments as kept").select("kept.course_id").where("kept.person_id", "=", into),
    )
    .$if(skipsUnited, (query) =>
      query.where(
        "id",
        "not in",
        db.selectFrom("kept_activities").select("id").where("student_id", "=", from),
      ),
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
