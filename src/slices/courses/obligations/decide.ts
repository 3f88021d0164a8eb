/**
 * What a student or group keeps of one activity through a change of sections, groups, enrollment or accounts. Work that is
 * submitted or was missed stays exactly as it is. Other work follows the change, but doesn't become overdue by it.
 */

import { everyoneElse } from "../assign/rows.ts";
import { chanceSince, isCatchingUp, type Owed } from "./owed.ts";
import type { Obligation } from "./tables.ts";

/** How one student or group has one activity. */
export interface Terms extends Owed {
  /** The group that submitted it, or else the current one. */
  readonly groupId: string | null;
  /** Whether they have left the group that submitted it. */
  readonly hasLeftGroup: boolean;
  /** The assignees whose dates apply. Empty if it isn't for them. */
  readonly assigneeIds: readonly string[];
  readonly deadline: number | null;
  /** The deadline that they would have with these assignees, and with the extensions of these former groups. */
  deadlineWith(assigneeIds: readonly string[], formerGroupIds?: readonly string[]): number | null;
  /** Whether it's work, and they are a student. */
  readonly isWork: boolean;
  /** Whether it's group work. */
  readonly isShared: boolean;
  readonly isSubmitted: boolean;
  /** Whether they have a draft or an open attempt. For a group, an extension counts too, because former members may rely on it. */
  readonly isStarted: boolean;
  /** If so, the two above are false. Otherwise staff could move one student after the other to find out whose anonymous work is whose. */
  readonly isStartSecret: boolean;
  readonly isExtended: boolean;
}

export interface Change {
  readonly before: Terms;
  readonly after: Terms;
  /** The assignees that they would have after it, without an obligation of their own. */
  readonly usualIds: readonly string[];
  /** Whether the activity is no longer assigned to them, or to anyone in their group. */
  readonly isUnassigned: boolean;
  /** The assignees that they had and that are deleted sections. */
  readonly deletedIds: readonly string[];
  /** Whether it's a merge of accounts, which changes nothing that anyone has. */
  readonly isMerge: boolean;
  /** Whether to store the assignees even if they are the usual ones. A merge moves dates by name afterward. */
  readonly isExact: boolean;
  readonly now: number;
}

const isOver = (deadline: number | null, now: number): deadline is number =>
  deadline !== null && deadline < now;

/** Whether they could meet this deadline. */
export const hasChance = (terms: Terms, deadline: number | null) =>
  chanceSince(terms, deadline ?? Number.MAX_SAFE_INTEGER) <= (deadline ?? Number.MAX_SAFE_INTEGER);

export const isMissed = (terms: Terms, now: number) =>
  isOver(terms.deadline, now) && hasChance(terms, terms.deadline);

/** The obligation after the change. It leaves out what follows from the new sections and groups anyway. */
export function decide(change: Change): Obligation {
  const { before, after, usualIds, isMerge, now } = change;
  const isSettled =
    before.assigneeIds.length > 0 &&
    (isMerge || before.isSubmitted || isMissed(before, now) || (before.isStarted && !before.isShared));
  const leavesExtension = before.isShared && before.isExtended && !before.isSubmitted;
  const groupIds = [...new Set([...before.formerGroupIds, leavesExtension ? before.groupId : null])].flatMap(
    (id) => (id === null || id === after.groupId ? [] : id),
  );
  const assigneeIds = isSettled ? before.assigneeIds : openAssigneeIds(change, groupIds);
  if (assigneeIds.length === 0) return {};
  const since = sinceOf(change, isSettled, after.deadlineWith([...assigneeIds, ...usualIds], groupIds));
  const isUsual =
    !change.isExact &&
    !after.hasLeftGroup &&
    new Set(assigneeIds).symmetricDifference(new Set(usualIds)).size === 0;
  return {
    ...(!isUsual && { assigneeIds }),
    ...(groupIds.length > 0 && { groupIds }),
    ...(after.isWork && since !== after.usualSince && { since: since === Infinity ? null : since }),
  };
}

function openAssigneeIds(change: Change, groupIds: readonly string[]): readonly string[] {
  const { before, after, usualIds, deletedIds, now } = change;
  const isOverdue = isOver(after.deadlineWith(usualIds, groupIds), now) && !isOver(before.deadline, now);
  const keepsBoth = before.isStartSecret || (usualIds.length === 0 ? before.isStarted : isOverdue);
  const newIds = usualIds.filter((id) => id !== everyoneElse || deletedIds.length === 0);
  return [...new Set([...(keepsBoth ? before.assigneeIds : deletedIds), ...newIds])];
}

function sinceOf(change: Change, isSettled: boolean, deadline: number | null): number {
  const { before, after, isUnassigned, deletedIds, now } = change;
  const didNotHaveIt = before.assigneeIds.length === 0 || before.since === Infinity;
  // They only keep it to reach what they may have started.
  if (isUnassigned && (didNotHaveIt || (!isSettled && deletedIds.length === 0))) return Infinity;
  if (didNotHaveIt) return Math.max(now, after.usualSince);
  // A deadline that has already passed when they get it gives them no chance.
  const seemsMissed = isOver(deadline, now) && hasChance({ ...after, since: before.since }, deadline);
  return seemsMissed && isCatchingUp(before, before.deadline) ? now : before.since;
}
