/** Keeps the history of sections and groups true when an account is erased or merged, so that no one's missing work changes. */

import type { WorkProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables, EnrollmentsTable } from "../tables.ts";
import { loadAssigned } from "./assigned.ts";
import { keepGroupWork, loadGroup } from "./keep-group-work.ts";
import { type AssignStep, type KeepStep, keep, loadProgress } from "./keep-work.ts";
import type { Membership } from "./rows.ts";
import type { KeptActivity } from "./tables.ts";

/** Call it before a membership is erased or merged. The group then remembers which dates it had through that member, and when. */
export async function keepDatesOfMembership(
  step: KeepStep,
  { group_id, person_id, since, until }: Required<Membership>,
): Promise<void> {
  const group = await loadGroup(step.tx, group_id);
  if (group === null) return;
  const { courseId, ids, assigned } = group;
  const changeTimes = ids.flatMap((id) => assigned.changeTimes(id, person_id));
  const starts = [...new Set([since, ...changeTimes.filter((at) => since < at && at <= until)])].sort(
    (one, other) => one - other,
  );
  for (const [index, start] of starts.entries()) {
    const end = (starts[index + 1] ?? until + 1) - 1;
    const kept = ids.map((id) => ({
      id,
      assigneeIds: assigned.throughMember(id, person_id, start),
      since: 0,
      until: end,
    }));
    await keep({ ...step, now: start }, courseId, group_id, kept);
  }
}

/**
 * Call it before two enrollments in a course are merged. The person gets no zero that neither account had, what they have submitted
 * stays as late or on time as it was, and the past of their groups doesn't change.
 */
export async function unitePast(
  step: AssignStep,
  courseId: string,
  { from, into }: { readonly from: EnrollmentsTable; readonly into: EnrollmentsTable },
): Promise<void> {
  const { tx, now } = step;
  const accountIds = [from.person_id, into.person_id];
  const { current, former } = await membershipsIn(tx, courseId, accountIds);
  // A person is only in one group of a set, so the old account leaves its group like any other member.
  for (const inSet of Map.groupBy(current, (each) => each.group_set_id).values()) {
    const leaving = inSet.find(({ person_id }) => person_id === from.person_id);
    if (inSet.length > 1 && leaving !== undefined)
      await keepGroupWork(step, leaving.group_id, from.person_id, {
        isStaying: inSet.every(({ group_id }) => group_id === leaving.group_id),
      });
  }
  const assigned = await loadAssigned(tx, [courseId], accountIds);
  if (assigned.ids.size === 0) return;
  const progressOf = await loadProgress(step, courseId, { ids: assigned.ids, studentIds: accountIds });

  function united(id: string): KeptActivity {
    // If the accounts are in different groups, the person stays in that of the kept account.
    const inSet = current.filter(({ group_set_id }) => group_set_id === assigned.groupSetId(id));
    const groupId = (inSet.find(({ person_id }) => person_id === into.person_id) ?? inSet[0])?.group_id;
    const accounts = [into, from]
      .filter(({ person_id }) => assigned.isFor(id, person_id))
      .map(({ person_id, role, ended_at }): Account => {
        const progress = progressOf(id, person_id);
        const isSubmitted = progress.isSubmitted && !progress.isStartSecret;
        const isOverdue = progress.deadline !== null && progress.deadline <= now;
        const hadLeft = ended_at !== null && ended_at < (progress.deadline ?? Infinity);
        const member = inSet.find((each) => each.person_id === person_id && each.group_id === groupId);
        const own = assigned.assigneeIds(id, person_id);
        const since = assigned.since(id, person_id);
        return {
          ...progress,
          isSubmitted,
          isOverdue,
          isStudent: role === "student" && ended_at === null,
          isNamed: own.includes(person_id),
          isInGroup: member !== undefined,
          assigneeIds: own.length === 0 && isSubmitted ? assigned.sharedAssigneeIds(id, person_id) : own,
          since: isOverdue && (!progress.isExpected || hadLeft) ? now : since,
          groupSince:
            member !== undefined && assigned.isOwn(id, person_id) ? Math.max(member.since, since) : now,
        };
      });
    return {
      id,
      ...keptInMerge(accounts, groupId !== undefined),
      since: Math.min(now, ...accounts.map(({ since }) => since)),
      groupSince: Math.min(now, ...accounts.map(({ groupSince }) => groupSince)),
    };
  }

  const kept = [...assigned.ids].map(united);
  for (const membership of [...former, ...current.map((each) => ({ ...each, until: now }))])
    await keepDatesOfMembership(step, membership);
  await uniteChanges(tx, courseId, accountIds, kept);
  await keep(step, courseId, into.person_id, kept);
}

/** How one of two accounts has an activity before they are merged. */
interface Account extends WorkProgress {
  readonly isOverdue: boolean;
  /** Whether it's a student of the course now. */
  readonly isStudent: boolean;
  /** Whether the activity is assigned to it by name. */
  readonly isNamed: boolean;
  /** For group work: whether it's in the group that the person will be in. */
  readonly isInGroup: boolean;
  /** Those of its group, if it has submitted work that it only has through other members. */
  readonly assigneeIds: readonly string[];
  /** Since when it has had the activity. The time of the merge if it had no chance to meet the deadline. */
  readonly since: number;
  /** Since when the person's group has had the activity through it. */
  readonly groupSince: number;
}

/** The dates that the person keeps of one activity, besides or instead of those of both accounts' sections. */
function keptInMerge(
  accounts: readonly Account[],
  hasGroup: boolean,
): Pick<KeptActivity, "assigneeIds" | "isStarted" | "isOptional"> {
  const differ = new Set(accounts.map(({ assigneeIds }) => assigneeIds.join())).size > 1;
  const counting = accounts.filter(({ isInGroup }) => differ && (isInGroup || !hasGroup));
  // Submitted work keeps exactly its dates, so the other account makes it neither late nor on time.
  const isSubmitted = counting.some((each) => each.isSubmitted);
  // Work that is open for one account must not become overdue with the other's dates, unless only the other is still a student.
  const staysOpen = ({ isOverdue, isStudent }: Account) =>
    !isSubmitted &&
    !isOverdue &&
    accounts.some((each) => each.isOverdue) &&
    (isStudent || !accounts.some((each) => each.isStudent));
  // A group with both accounts has had the dates of both, and one's dates by name must not replace the other's.
  const sharesNamed = accounts.every(({ isInGroup }) => isInGroup) && accounts.some(({ isNamed }) => isNamed);
  // Anonymous work is treated as started. Otherwise its dates would tell staff who has started it.
  const keeping = counting.filter(
    (each) => sharesNamed || each.isStarted || each.isStartSecret || staysOpen(each),
  );
  // Dates by name replace all others, unless they are kept together with them.
  const named = accounts.filter(({ isNamed }) => isNamed && keeping.length > 0);
  const assigneeIds = [...new Set([...keeping, ...named].flatMap((each) => each.assigneeIds))];
  if (assigneeIds.length === 0) return { assigneeIds };
  return isSubmitted ? { assigneeIds, isStarted: true } : { assigneeIds, isOptional: true };
}

async function membershipsIn(database: Database, courseId: string, personIds: readonly string[]) {
  const db = tablesOf<CoursesTables>(database);
  const setIds = db.selectFrom("group_sets").select("id").where("course_id", "=", courseId);
  return {
    current: await db
      .selectFrom("group_members")
      .selectAll()
      .where("person_id", "in", personIds)
      .where("group_set_id", "in", setIds)
      .execute(),
    former: await db
      .selectFrom("former_group_members")
      .selectAll()
      .where("person_id", "in", personIds)
      .where("group_set_id", "in", setIds)
      .execute(),
  };
}

/**
 * Makes one history of the accounts' changes of sections. The person has always been in the sections of both, and has had each
 * activity since the time in `united`.
 */
async function uniteChanges(
  database: Database,
  courseId: string,
  accounts: readonly string[],
  united: readonly KeptActivity[],
): Promise<void> {
  const db = tablesOf<CoursesTables>(database);
  const rows = await db
    .selectFrom("kept_activities")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("student_id", "in", accounts)
    .orderBy("id")
    .execute();
  const sections = await sectionIdsByPerson(database, [courseId], accounts);
  const firstHadAt = (id: string) => united.find((each) => each.id === id)?.since ?? Infinity;
  for (const [index, row] of rows.entries()) {
    const sectionsOf = (account: string) =>
      rows.slice(index).find((each) => each.student_id === account && each.section_ids_before !== null)
        ?.section_ids_before ??
      sections.get(account) ??
      [];
    await db
      .updateTable("kept_activities")
      .set({
        activities: row.activities.map((each) => ({
          ...each,
          since: Math.min(each.since, firstHadAt(each.id)),
        })),
        section_ids_before: row.section_ids_before && [...new Set(accounts.flatMap(sectionsOf))],
      })
      .where("id", "=", row.id)
      .execute();
  }
}
