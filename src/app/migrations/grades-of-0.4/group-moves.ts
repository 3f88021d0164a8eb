/** Today, leaving a group doesn't undo having missed its deadline. In 0.4 it often did, and the update must give no one a zero. */
import type { Dates } from "#contributions/assigned.ts";
import type { GradeLock } from "#contributions/gradebook.ts";
import type { Database } from "#engines/store/port.ts";
import { extensionsIn } from "#slices/activities/extensions/extensions.ts";
import { formerExtensionsIn } from "#slices/activities/extensions/history.ts";
import { deadlineOf, termsOf } from "#slices/activities/standing/dates.ts";
import { isAfterIn, missedInFormerGroups, spans } from "#slices/activities/standing/expected.ts";
import { type Situation, standingOf } from "#slices/activities/standing/standing.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import { noGrade } from "./old-calculation.ts";

/** The dates that 0.4 used for any time in a group's past: those of today's members, with the extensions that it had saved. */
type OldGroupDates = (situation: Situation, groupId: string) => Dates;

export async function loadOldGroupDates(
  database: Database,
  courseId: string,
  studentIds: readonly string[],
): Promise<OldGroupDates> {
  const assigned = await loadAssigned(database, [courseId], studentIds);
  const all = [
    ...(await extensionsIn(database, [courseId])),
    ...(await formerExtensionsIn(database, [courseId])),
  ];
  return ({ kind, activity }, groupId) => {
    const own = all.filter(
      (row) => row.owner_id === groupId && !row.has_history && [activity.id, courseId].includes(row.scope_id),
    );
    return termsOf(kind, activity, assigned.of(activity.id, groupId), own).dates;
  };
}

interface Moves {
  readonly studentId: string;
  /** Students who left a group until this time did so in 0.4. */
  readonly leftUntil: number;
  readonly oldGroupDates: OldGroupDates;
  readonly now: number;
}

/** The lock for work that is only missing because of a group that the student left in 0.4. Null for all other work. */
export function lockForOldMove(situation: Situation, moves: Moves): GradeLock | null {
  const { studentId, leftUntil, oldGroupDates, now } = moves;
  const { facts, ownerId } = situation;
  const isOld = ({ until }: { readonly until: number }) => until <= leftUntil;
  if (facts.is_submitted || facts.hundredths !== null || !situation.formerGroups.some(isOld)) return null;

  const isAfter = isAfterIn(situation);
  const isOwedWith = (changes: Partial<Situation>) =>
    standingOf({ ...situation, cell: undefined, ...changes }, "system", now).missingAfter !== null;
  // 0.4 held students without a group to the dates as they are now.
  const formerGroups = missedInFormerGroups(situation, isAfter).filter(
    (each) =>
      !isOld(each) ||
      ownerId !== null ||
      (spans(
        { from: each.since, until: each.until },
        deadlineOf(oldGroupDates(situation, each.group_id)),
        isAfter,
      ) &&
        isAfter(each.until, deadlineOf(situation.termsOf(null).dates))),
  );
  // It also only asked whether they could meet their current deadline.
  const wasOwed =
    formerGroups.length > 0 && formerGroups.every(isOld)
      ? isOwedWith({ formerGroups: [], inGroupSince: 0, ownerId: ownerId ?? studentId })
      : isOwedWith({ formerGroups });
  if (wasOwed || !isOwedWith({})) return null;
  return { ...noGrade, reason: "team", isMissing: false, gradedAt: facts.graded_at, givenHundredths: null };
}
