/** The only writer of obligations. Every change of sections, groups, enrollments, accounts or past deadlines goes through here. */

import { isDeepStrictEqual } from "node:util";
import { workProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { loadAssigned } from "../assign/assigned.ts";
import { everyoneElse, loadActivities } from "../assign/rows.ts";
import { currentMemberships, membersOfGroups } from "../groups/groups-of-people.ts";
import { sectionsOf } from "../sections/sections-of-people.ts";
import { decide, type Terms } from "./decide.ts";
import { loadObligations } from "./rows.ts";
import type { Obligation, ObligationTables } from "./tables.ts";
import { type AssignStep, loadTerms, type Owners } from "./terms.ts";

export interface ObligationChange {
  readonly courseId: string;
  readonly studentIds: readonly string[];
  /** The groups that they join. */
  readonly joinedIds?: readonly string[];
  /** For a change of groups, or of one activity's deadline. By default, it concerns what has assignees. */
  readonly only?: { readonly groupSetId: string } | { readonly activityId: string };
  /** The section that the change deletes. Its students keep everything that was assigned to it. */
  readonly deletedId?: string | undefined;
  /** For a merge of the two students. `choose` says which account has the terms that count in an activity. */
  readonly merge?: {
    readonly from: string;
    readonly into: string;
    choose(id: string, termsOf: (accountId: string) => Terms): string;
  };
}

/** Makes a change with `apply`, and stores what the students, their groups and their teammates keep through it. */
export async function keepingObligations(
  step: AssignStep,
  change: ObligationChange,
  apply: () => Promise<unknown>,
): Promise<void> {
  const { courseId, deletedId, merge } = change;
  const owners = await ownersOf(step, change);
  if (owners.ids.size === 0) return void (await apply());
  const options = { knowsWhoStarted: merge !== undefined };
  const before = await loadTerms(step, owners, options);
  await apply();
  const after = await loadTerms(step, owners, options);
  const { assigned } = after;
  const sectionIds = new Set((await sectionsOf(step.tx, courseId)).map(({ sectionId }) => sectionId));
  const stored = await loadObligations(step.tx, [courseId], [...owners.groupIds, ...owners.studentIds]);
  const decided: Decided[] = [];

  for (const id of owners.ids) {
    const isDeleted = (each: string) =>
      each === deletedId ||
      !(each === everyoneElse || sectionIds.has(each) || assigned.namedIds(id).includes(each));
    const ofGroups = new Map<string | null, readonly string[]>();
    // Groups come first, because their members also have their dates.
    for (const ownerId of owners.concernedIn(id)) {
      if (ownerId === merge?.from) {
        decided.push({ id, ownerId, obligation: {} });
        continue;
      }
      const termsOf = (each: string) => before.termsOf(id, each);
      const sourceId = ownerId === merge?.into ? merge.choose(id, termsOf) : ownerId;
      const [old, terms] = [termsOf(sourceId), after.termsOf(id, ownerId)];
      const { groupId } = terms;
      const todaysIds = assigned.todaysIds(id, ownerId);
      const sharedIds = groupId === null ? [] : (ofGroups.get(groupId) ?? assigned.assigneeIds(id, groupId));
      const usualIds = [...new Set([...todaysIds, ...sharedIds])];
      const obligation = decide({
        ...{ before: old, after: terms, usualIds, now: step.now, isMerge: merge !== undefined },
        isUnassigned:
          todaysIds.length + (groupId === null ? 0 : assigned.todaysIds(id, groupId).length) === 0,
        isExact:
          merge !== undefined && assigned.namedIds(id).some((each) => change.studentIds.includes(each)),
        deletedIds: old.assigneeIds.filter(isDeleted),
      });
      ofGroups.set(ownerId, obligation.assigneeIds ?? usualIds);
      const { sectionIds: kept } = stored.of(id, sourceId);
      decided.push({ id, ownerId, obligation: { ...obligation, ...(kept && { sectionIds: kept }) } });
    }
  }
  await saveObligations(step.tx, courseId, decided);
}

/** A group has the dates of its members, so a change for one member concerns the group and the others too. */
async function ownersOf({ tx: database, slices }: AssignStep, change: ObligationChange) {
  const { courseId, only, merge, joinedIds = [] } = change;
  const withAssignees = await loadActivities(database, [courseId]);
  const needsWork = only !== undefined || merge !== undefined;
  const work = (needsWork && (await workProgress.of(slices)[0]?.activitiesIn(database, courseId))) || [];
  const setIds = new Map([
    ...work.map(({ id, group_set_id }) => [id, group_set_id] as const),
    ...withAssignees.entries().map(([id, { groupSetId }]) => [id, groupSetId] as const),
  ]);
  const isConcerned = (id: string) =>
    only === undefined ||
    ("activityId" in only ? id === only.activityId : setIds.get(id) === only.groupSetId);
  const ids = new Set(setIds.keys().filter(isConcerned));
  const sharedSetIds = [...ids].flatMap((id) => withAssignees.get(id)?.groupSetId ?? []);
  const memberships = await currentMemberships(database, sharedSetIds, change.studentIds);
  const setOfGroup = new Map(memberships.map((row) => [row.group_id, row.group_set_id]));
  for (const setId of sharedSetIds) for (const groupId of joinedIds) setOfGroup.set(groupId, setId);
  const groupIds = [...setOfGroup.keys()];
  const members = await membersOfGroups(database, groupIds);
  const teammatesIn = (some: readonly string[]) => some.flatMap((id) => [...(members.get(id) ?? [])]);
  const owners: Owners = {
    courseId,
    ids,
    groupIds,
    studentIds: [...new Set([...change.studentIds, ...teammatesIn(groupIds)])],
  };
  return {
    ...owners,
    concernedIn(id: string): ReadonlySet<string> {
      const sharing = groupIds.filter(
        (groupId) => withAssignees.get(id)?.groupSetId === setOfGroup.get(groupId),
      );
      return new Set([...sharing, ...teammatesIn(sharing), ...change.studentIds]);
    },
  };
}

/** Makes a group keep all of its dates. It's for an erased member, whose work is already gone. */
export async function keepDatesOfGroup(tx: Database, courseId: string, groupId: string): Promise<void> {
  const assigned = await loadAssigned(tx, [courseId]);
  const decided = [...assigned.ids]
    .filter((id) => assigned.membersOf(id, groupId).length > 0 && assigned.isFor(id, groupId))
    .map((id) => ({ id, ownerId: groupId, obligation: { assigneeIds: assigned.assigneeIds(id, groupId) } }));
  await saveObligations(tx, courseId, decided);
}

/** Makes the obligations of a course refer to another assignee, in the activities that `isWanted` accepts. Returns whether any did. */
export async function renameAssignee(
  tx: Database,
  courseId: string,
  { from, into }: { readonly from: string; readonly into: string },
  isWanted: (id: string) => boolean = () => true,
): Promise<boolean> {
  const decided = [...(await loadObligations(tx, [courseId])).byOwner].flatMap(([ownerId, all]) =>
    Object.entries(all).flatMap(([id, obligation]) => {
      if (!isWanted(id) || !obligation.assigneeIds?.includes(from)) return [];
      const assigneeIds = obligation.assigneeIds.map((each) => (each === from ? into : each));
      return { id, ownerId, obligation: { ...obligation, assigneeIds } };
    }),
  );
  await saveObligations(tx, courseId, decided);
  return decided.length > 0;
}

export interface Decided {
  readonly id: string;
  readonly ownerId: string;
  readonly obligation: Obligation;
}

/** Replaces these obligations. It only writes what differs. */
export async function saveObligations(
  tx: Database,
  courseId: string,
  decided: readonly Decided[],
): Promise<void> {
  const byOwner = Map.groupBy(decided, ({ ownerId }) => ownerId);
  const stored = await loadObligations(tx, [courseId], [...byOwner.keys()]);
  for (const [owner_id, changes] of byOwner) {
    const before = stored.byOwner.get(owner_id) ?? {};
    const all = [
      ...new Map([
        ...Object.entries(before),
        ...changes.map(({ id, obligation }) => [id, obligation] as const),
      ]),
    ];
    const by_activity = Object.fromEntries(
      all.filter(([, obligation]) => Object.keys(obligation).length > 0),
    );
    if (!isDeepStrictEqual(by_activity, before))
      await tablesOf<ObligationTables>(tx)
        .insertInto("obligations")
        .values({ course_id: courseId, owner_id, by_activity })
        .onConflict((conflict) => conflict.columns(["course_id", "owner_id"]).doUpdateSet({ by_activity }))
        .execute();
  }
}
