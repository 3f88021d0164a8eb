/** Whether a student owes an activity: only if they could have done it before its deadline. */

import { timeOfId } from "#base/ids.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { OwedActivity } from "#contributions/work-limits.ts";
import type { Database } from "#engines/store/port.ts";
import { currentMemberships } from "../groups/groups-of-people.ts";
import { loadSignUpPeriods } from "../groups/sign-up-periods.ts";
import { loadEnrollmentPeriods } from "../members/periods.ts";
import { loadObligations } from "./rows.ts";

/** When a student has had the chance to do an activity. */
export interface Chance {
  /** Since when they have had it. Infinity while it's optional, or needs a group that they can't get. */
  readonly since: number;
  readonly enrolledSince: number;
  /** When they weren't in the course, between leaving and coming back. */
  readonly absences: readonly { readonly from: number; readonly until: number }[];
  /** When the activity was made. */
  readonly createdAt: number;
}

/** The time from which they could have met this deadline. It's after the deadline if they couldn't. */
export function chanceSince({ since, enrolledSince, absences }: Chance, deadline: number): number {
  const away = absences.find(({ from, until }) => from <= deadline && deadline < until);
  return Math.max(since, enrolledSince, away?.until ?? 0);
}

/** Whether they only got the work after it was due. Then it's never late. Work that was added with a past due date is as late for them as for all. */
export const isCatchingUp = (chance: Chance, dueAt: number | null) =>
  dueAt !== null && chanceSince(chance, dueAt) > Math.max(dueAt, chance.createdAt);

/** Returns a function that says how each of the students has each of the activities. */
export async function loadOwed(
  database: Database,
  activities: readonly OwedActivity[],
  studentIds: readonly string[],
) {
  const courseIds = [...new Set(activities.map((row) => row.course_id))].sort();
  const setIds = [...new Set(activities.flatMap((row) => row.group_set_id ?? []))];
  const [periodsOf, obligations, members, signUps] = await Promise.all([
    loadEnrollmentPeriods(database, { courseIds, personIds: studentIds }),
    loadObligations(database, courseIds, studentIds),
    currentMemberships(database, setIds, studentIds),
    loadSignUpPeriods(database, setIds),
  ]);
  const memberships = new Map(members.map((row) => [gradeKey(row.group_set_id, row.person_id), row]));
  const createdAt = new Map(activities.map(({ id }) => [id, timeOfId(id)]));

  return ({ id, course_id, parent_id, group_set_id: setId }: OwedActivity, studentId: string) => {
    const { since: enrolledSince, absences, leftAt, stoppedAt } = periodsOf(course_id, studentId);
    const member = setId === null ? undefined : memberships.get(gradeKey(setId, studentId));
    // A student who can choose a group doesn't get out of its work by choosing none.
    const signUp =
      setId === null
        ? undefined
        : signUps.get(setId)?.find(({ until }) => (until ?? Infinity) > enrolledSince);
    const usualSince = setId === null ? 0 : Math.min(member?.since ?? Infinity, signUp?.from ?? Infinity);
    const own = obligations.of(id, studentId);
    const { since = usualSince } = own.since === undefined ? obligations.of(parent_id ?? id, studentId) : own;
    return {
      since: since ?? Infinity,
      enrolledSince,
      absences,
      createdAt: createdAt.get(id) ?? 0,
      /** What `since` is without an obligation. */
      usualSince,
      leftAt,
      stoppedAt,
      /** Their current group, for group work. */
      groupId: member?.group_id ?? null,
      /** The former groups whose extensions they still have. */
      formerGroupIds: own.groupIds ?? noGroups,
    };
  };
}

const noGroups: readonly string[] = [];

export type Owed = ReturnType<Awaited<ReturnType<typeof loadOwed>>>;
