/** Who activities are for. A course where everything is for everyone costs one query, which the whole class shares. */

import type { Assigned, Dates } from "#contributions/assigned.ts";
import type { Database } from "#engines/store/port.ts";
import { loadObligations } from "../obligations/rows.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import { decideDates, noDates } from "./dates.ts";
import { everyoneElse, loadActivities } from "./rows.ts";

const forEveryone = [noDates];

/** Also says why an activity is for someone, which decides what they keep after a change. */
interface AssignedWithReasons extends Assigned {
  /** The assignees that cover a student today, or the members of a group. */
  todaysIds(id: string, ownerId: string): readonly string[];
  /** The assignees whose dates the owner has, with what they have kept. `groupId` is as for `of`. */
  assigneeIds(id: string, ownerId: string, groupId?: string | null): readonly string[];
  datesOfAssignees(id: string, assigneeIds: readonly string[]): readonly Dates[];
  /** The students among the assignees. */
  namedIds(id: string): readonly string[];
  /** Empty unless it's a group that shares the activity. */
  membersOf(id: string, groupId: string): readonly string[];
}

/** Loads who the activities of these courses are for. With `studentIds`, the result can only answer for those students and for groups. */
export async function loadAssigned(
  database: Database,
  courseIds: readonly string[],
  studentIds?: readonly string[],
): Promise<AssignedWithReasons> {
  const activities = await loadActivities(database, courseIds);
  const withAssignees = [...new Set(activities.values().map(({ courseId }) => courseId))];
  const ownerIds = activities.values().some(({ groupSetId }) => groupSetId !== null) ? undefined : studentIds;
  const sections = await sectionIdsByPerson(database, withAssignees, ownerIds);
  const obligations = await loadObligations(database, withAssignees, ownerIds);
  const membersOf = (id: string, groupId: string) =>
    activities.get(id)?.groups.membersByGroup.get(groupId) ?? [];

  function todaysIds(id: string, ownerId: string): readonly string[] {
    const dates = activities.get(id)?.dates;
    if (dates === undefined) return [everyoneElse];
    const members = membersOf(id, ownerId);
    if (members.length > 0) return [...new Set(members.flatMap((each) => todaysIds(id, each)))];
    if (dates.has(ownerId)) return [ownerId];
    const listed = (sections.get(ownerId) ?? []).filter((each) => dates.has(each));
    // Sections with dates win over sections without. Otherwise a lecture section that is listed without dates would cancel the
    // dates of all its labs.
    const dated = listed.filter((each) => Object.values(dates.get(each) ?? {}).some((date) => date !== null));
    return [dated, listed, dates.has(everyoneElse) ? [everyoneElse] : []].find((ids) => ids.length > 0) ?? [];
  }

  function assigneeIds(id: string, ownerId: string, groupId?: string | null): readonly string[] {
    const activity = activities.get(id);
    if (activity === undefined) return [everyoneElse];
    const { dates, groupSetId, groups } = activity;
    const named = dates.has(ownerId) ? [ownerId] : [];
    if (named.length > 0 && groupSetId === null) return named;
    const kept = obligations.of(id, ownerId).assigneeIds?.filter((each) => dates.has(each)) ?? [];
    const own = kept.length > 0 ? kept : todaysIds(id, ownerId);
    if (groupSetId === null) return own;
    const sharedWith = groupId ?? groups.groupByMember.get(ownerId);
    return [...new Set([...named, ...own, ...(sharedWith === undefined ? [] : assigneeIds(id, sharedWith))])];
  }

  function datesOfAssignees(id: string, ids: readonly string[]): readonly Dates[] {
    const dates = activities.get(id)?.dates;
    return dates === undefined ? forEveryone : ids.flatMap((each) => dates.get(each) ?? []);
  }

  const of: Assigned["of"] = (id, ownerId, groupId) =>
    activities.has(id) ? datesOfAssignees(id, assigneeIds(id, ownerId, groupId)) : forEveryone;
  const isFor = (id: string, ownerId: string) => of(id, ownerId).length > 0;
  const all: Assigned["all"] = (id, isWanted = () => true) =>
    activities
      .get(id)
      ?.dates.entries()
      .flatMap(([each, own]) => (each === everyoneElse || isWanted({ id: each }) ? [own] : []))
      .toArray() ?? forEveryone;
  return {
    ids: new Set(activities.keys()),
    ownerIds() {
      const others = activities
        .values()
        .flatMap(({ namedIds, groups }) => [
          ...namedIds,
          ...groups.membersByGroup.keys(),
          ...groups.groupByMember.keys(),
        ]);
      return [...new Set([...sections.keys(), ...obligations.byOwner.keys(), ...others])];
    },
    isFor,
    isOptional: (id, studentId) => obligations.of(id, studentId).since === null,
    hiddenFrom: (studentId) => [...activities.keys()].filter((id) => !isFor(id, studentId)),
    of,
    all,
    datesOf: (id, ownerId, activity) => decideDates(activity, of(id, ownerId)),
    allDates: (id, activity) => all(id).map((own) => decideDates(activity, [own])),
    todaysIds,
    assigneeIds,
    datesOfAssignees,
    namedIds: (id) => activities.get(id)?.namedIds ?? [],
    membersOf,
  };
}
