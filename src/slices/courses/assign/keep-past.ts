/** Keeps the history of sections and groups true when an account is erased or merged, so that no one's missing work changes. */

import type { WorkProgress } from "#contributions/work-limits.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables, EnrollmentsTable } from "../tables.ts";
import { loadAssigned } from "./assigned.ts";
import { loadGroup } from "./keep-group-work.ts";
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
 * Call it before two enrollments in a course are merged. The person gets no zero that neither account had, what they have started
 * doesn't become late, and the past of their groups stays as it was.
 */
export async function unitePast(
  step: AssignStep,
  courseId: string,
  { from, into }: { readonly from: EnrollmentsTable; readonly into: EnrollmentsTable },
): Promise<void> {
  const { tx, now } = step;
  const accountIds = [from.person_id, into.person_id];
  const assigned = await loadAssigned(tx, [courseId], accountIds);
  if (assigned.ids.size === 0) return;
  const progressOf = await loadProgress(step, courseId, { ids: assigned.ids, studentIds: accountIds });
  const { current, former } = await membershipsIn(tx, courseId, accountIds);

  function united(id: string): KeptActivity {
    const having = [into, from].filter(({ person_id }) => assigned.isFor(id, person_id));
    const progress = having.map(({ person_id }) => progressOf(id, person_id));
    const isOver = ({ deadline }: WorkProgress) => deadline !== null && deadline <= now;
    // Submissions are merged before this, so we can't tell which of the accounts has started.
    const mayHaveStarted = accountIds
      .map((each) => progressOf(id, each))
      .some(({ isStarted, isStartSecret }) => isStarted || isStartSecret);
    // Work that is still open for one account must not become overdue with the other's dates.
    const keepsDates = mayHaveStarted || (progress.some(isOver) && !progress.every(isOver));
    const accounts = having.map(({ person_id, ended_at }) => {
      const own = progressOf(id, person_id);
      const hadLeft = ended_at !== null && ended_at < (own.deadline ?? Infinity);
      const hadNoChance = isOver(own) && (!own.isExpected || hadLeft);
      return {
        since: hadNoChance ? now : assigned.since(id, person_id),
        assigneeIds: keepsDates ? assigned.assigneeIds(id, person_id) : [],
      };
    });
    const assigneeIds = [...new Set(accounts.flatMap((each) => each.assigneeIds))];
    // If the accounts are in different groups, the person stays in that of the kept account.
    const inSet = current.filter(({ group_set_id }) => group_set_id === assigned.groupSetId(id));
    const staying = inSet.find(({ person_id }) => person_id === into.person_id) ?? inSet[0];
    const groupSince = inSet
      .filter(({ group_id, person_id }) => group_id === staying?.group_id && assigned.isFor(id, person_id))
      .map(({ person_id, since }) => Math.max(since, assigned.since(id, person_id)));
    return {
      id,
      assigneeIds,
      ...(assigneeIds.length > 0 && { isOptional: true }),
      since: Math.min(now, ...accounts.map(({ since }) => since)),
      groupSince: Math.min(now, ...groupSince),
    };
  }

  const kept = [...assigned.ids].map(united);
  for (const membership of [...former, ...current.map((each) => ({ ...each, until: now }))])
    await keepDatesOfMembership(step, membership);
  await uniteChanges(tx, courseId, accountIds, kept);
  await keep(step, courseId, into.person_id, kept);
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
