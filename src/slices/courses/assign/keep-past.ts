/** Keeps the history of sections and groups true when an account is erased or merged, so that no one's missing work changes. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { sectionIdsByPerson } from "../sections/sections-of-people.ts";
import type { CoursesTables } from "../tables.ts";
import { loadAssigned } from "./assigned.ts";
import { loadGroup } from "./keep-group-work.ts";
import { type KeepStep, keep } from "./keep-work.ts";
import type { Membership } from "./rows.ts";

/** Call it before a membership is erased. The group then remembers which dates it had through that member, and when. */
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
      assigneeIds: assigned.assigneeIds(id, person_id, start),
      since: 0,
      until: end,
    }));
    await keep({ ...step, now: start }, courseId, group_id, kept);
  }
}

/**
 * Call it before two accounts' sections in a course are merged. The person has then always been in the sections of both, and has
 * had each activity since the first of them got it.
 */
export async function unitePast(
  database: Database,
  courseId: string,
  { from, into }: AccountMerge,
): Promise<void> {
  const db = tablesOf<CoursesTables>(database);
  const accounts = [from, into];
  const rows = await db
    .selectFrom("kept_activities")
    .selectAll()
    .where("course_id", "=", courseId)
    .where("student_id", "in", accounts)
    .orderBy("id")
    .execute();
  if (rows.length === 0) return;
  const assigned = await loadAssigned(database, [courseId], accounts);
  const sections = await sectionIdsByPerson(database, [courseId], accounts);
  const firstHadAt = (id: string) =>
    Math.min(...accounts.flatMap((each) => (assigned.isFor(id, each) ? assigned.since(id, each) : [])));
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
