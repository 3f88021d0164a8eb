/** How the students and groups that a change concerns have their activities at one moment. */

import { type OwedWork, workProgress } from "#contributions/work-limits.ts";
import type { Database } from "#engines/store/port.ts";
import type { Contributors } from "#kernel/contributions/point.ts";
import { loadAssigned } from "../assign/assigned.ts";
import type { Terms } from "./decide.ts";
import { loadOwed, type Owed } from "./owed.ts";

/** A command or step of any slice. */
export interface AssignStep {
  readonly tx: Database;
  readonly slices: Contributors;
  readonly now: number;
}

export interface Owners {
  readonly courseId: string;
  /** The activities. Some may be announcements and the like, which no one owes. */
  readonly ids: ReadonlySet<string>;
  readonly studentIds: readonly string[];
  readonly groupIds: readonly string[];
}

/** For groups, and for what isn't work. */
const always: Owed = {
  ...{ since: 0, usualSince: 0, enrolledSince: 0, createdAt: 0, absences: [] },
  ...{ leftAt: null, stoppedAt: null, groupId: null, formerGroupIds: [] },
};

/** With `knowsWhoStarted`, the terms also say who has started anonymous work. */
export async function loadTerms(
  { tx: database, slices }: AssignStep,
  owners: Owners,
  { knowsWhoStarted = false } = {},
) {
  const { courseId, studentIds, groupIds } = owners;
  const assigned = await loadAssigned(database, [courseId], [...studentIds, ...groupIds]);
  const all = (await workProgress.of(slices)[0]?.owedWork({ database, slices }, owners)) ?? [];
  const works = new Map<string, OwedWork>(all.map((work) => [work.id, work]));
  const owedBy = await loadOwed(database, all, studentIds);
  const groups = new Set(groupIds);

  function termsOf(id: string, ownerId: string): Terms {
    const work = works.get(id);
    const isGroup = groups.has(ownerId);
    const owed = work === undefined || isGroup ? always : owedBy(work, ownerId);
    const isStartSecret = work?.isStartSecret === true && !knowsWhoStarted;
    const progress = isStartSecret ? undefined : work?.progressOf(ownerId);
    const groupId = progress?.groupId ?? owed.groupId;
    const hasDraft = !isStartSecret && work?.progressOf(owed.groupId ?? ownerId).isInProgress === true;
    const isExtended = work?.hasExtension(groupId ?? ownerId) === true;
    const deadlineWith = (ids: readonly string[], formerGroupIds = owed.formerGroupIds) => {
      const dates = assigned.datesOfAssignees(id, ids);
      return work?.deadlineOf(dates, [groupId ?? ownerId, ...formerGroupIds]) ?? null;
    };
    const isSubmitted = progress?.isSubmitted === true;
    // A group without members has no dates yet.
    const isUnused =
      isGroup && assigned.membersOf(id, ownerId).length === 0 && !isSubmitted && !isStartSecret;
    const assigneeIds = isUnused ? [] : assigned.assigneeIds(id, ownerId, groupId);
    return {
      ...owed,
      ...(owed.leftAt !== null && { absences: [...owed.absences, { from: owed.leftAt, until: Infinity }] }),
      groupId,
      hasLeftGroup: groupId !== owed.groupId,
      assigneeIds,
      deadline: deadlineWith(assigneeIds),
      deadlineWith,
      isWork: work !== undefined && !isGroup,
      isShared: work?.group_set_id != null,
      isSubmitted,
      isStarted: hasDraft || (isGroup && isExtended),
      isStartSecret,
      isExtended,
    };
  }
  return { assigned, termsOf };
}
