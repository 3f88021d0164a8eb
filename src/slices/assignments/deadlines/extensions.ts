/** Loads the dates that apply to students and groups: those that they were assigned, with their extensions. */

import { type Kysely, sql } from "kysely";
import type { Dates } from "#contributions/assigned.ts";
import type { DatedActivity, ExtensionRow, Timing } from "#slices/activities/api.ts";
import { selectExtensions, termsOf } from "#slices/activities/api.ts";
import { everEnrolledIds, isCatchingUp, loadAssigned, loadOwed } from "#slices/courses/api.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import type { AssignmentDates } from "./dates.ts";

type Db = Kysely<AssignmentsTables>;

export const assignmentTiming: Timing = { dates: ["opensAt", "dueAt", "closesAt"] };

export type DatedRow = DatedActivity & Pick<AssignmentsTable, "attempts_max" | "parent_id" | "group_set_id">;

/** One assignment, for one student or group. */
export interface Deadline {
  readonly isAssigned: boolean;

  readonly dates: AssignmentDates;
  /** When their work becomes late. That is the due date, unless they only got the work after it. */
  readonly lateAfter: number | null;
  /** Their dates without the extension. */
  readonly assignedDates: AssignmentDates;
  readonly extension: ExtensionRow | undefined;
}

export interface Deadlines {
  /** With `studentId`, it includes what that member of the group has of their own. */
  (ownerKey: string, studentId?: string): Deadline;
  /** The students and groups whose dates may differ from the assignment's. */
  readonly ownerKeys: () => string[];
}

/** The dates for a student with these assigned dates and extensions. By default, the assignment's own. */
export function datesOf(
  row: DatedRow,
  assigned: readonly Dates[] = [],
  extensions: readonly ExtensionRow[] = [],
): AssignmentDates {
  const { dates, extraAttempts } = termsOf(assignmentTiming, row, assigned, extensions);
  const attemptsMax = row.attempts_max === null ? null : row.attempts_max + extraAttempts;
  return { availableFrom: dates.opensAt, dueAt: dates.dueAt, untilAt: dates.closesAt, attemptsMax };
}

/** Loads the deadlines of these students and groups, or of everyone, in a fixed number of queries. */
export async function loadDeadlines(
  db: Db,
  row: DatedRow,
  ownerKeys?: readonly string[],
): Promise<Deadlines> {
  const keys = ownerKeys ?? (await everEnrolledIds(db, row.course_id));
  // Group work can also have the extensions of former groups.
  const isNamed = ownerKeys !== undefined && row.group_set_id === null;
  const [assigned, owedBy, all] = await Promise.all([
    loadAssigned(db, [row.course_id], ownerKeys),
    loadOwed(db, [row], keys),
    selectExtensions(db)
      .where("scope_id", "=", row.id)
      .$if(isNamed, (some) => some.where("owner_id", "in", ["", ...keys]))
      .execute(),
  ]);
  const extensions = new Map(all.map((each) => [each.owner_id, each]));
  // Lists ask for every student, and most have the same dates.
  const common = assigned.ids.has(row.id) ? undefined : datesOf(row);
  function deadlineOf(
    ownerKey: string,
    studentId = row.group_set_id === null ? ownerKey : undefined,
  ): Deadline {
    const owed = studentId === undefined ? undefined : owedBy(row, studentId);
    const own = assigned.of(
      row.id,
      studentId ?? ownerKey,
      ownerKey === (studentId ?? ownerKey) ? null : ownerKey,
    );
    const assignedDates = common ?? datesOf(row, own);
    const granted = [ownerKey, ...(owed?.formerGroupIds ?? [])].flatMap((key) => extensions.get(key) ?? []);
    const dates = granted.length === 0 ? assignedDates : datesOf(row, own, granted);
    const lateAfter = owed && isCatchingUp(owed, dates.dueAt) ? null : dates.dueAt;
    return {
      isAssigned: own.length > 0,
      dates,
      lateAfter,
      assignedDates,
      extension: extensions.get(ownerKey),
    };
  }
  return Object.assign(deadlineOf, {
    ownerKeys: () => [...new Set([...keys, ...assigned.ownerIds(), ...extensions.keys()])],
  });
}

/** The same for one student or group. */
export async function loadDeadline(
  db: Db,
  row: DatedRow,
  ownerKey: string,
  studentId?: string,
): Promise<Deadline> {
  return (await loadDeadlines(db, row, [...new Set([ownerKey, studentId ?? ownerKey])]))(ownerKey, studentId);
}

/** The deadline of a submission: that of the student or group that submitted it, even if the group has changed. */
export const deadlineOfWork = (
  db: Db,
  assignment: AssignmentsTable,
  work: Pick<SubmissionsTable, "group_id" | "student_id">,
  studentId?: string,
) => loadDeadline(db, assignment, work.group_id ?? work.student_id, studentId);

/** Whether an extension gives them more time. */
export function isExtended({ dates, assignedDates }: Deadline): boolean {
  return dates.dueAt !== assignedDates.dueAt || dates.untilAt !== assignedDates.untilAt;
}

/** The due date of the submission that a query calls `work`, to filter and sort late work. */
export function dueAtInQuery(row: DatedRow, deadlineOf: Deadlines) {
  const instant = (at: number | null) => sql<number | null>`cast(${at} as bigint)`;
  const cases = [...Map.groupBy(deadlineOf.ownerKeys(), (key) => deadlineOf(key).lateAfter)]
    .filter(([dueAt]) => dueAt !== row.due_at)
    .map(
      ([dueAt, keys]) =>
        sql`when coalesce("work"."group_id", "work"."student_id") in (${sql.join(keys)}) then ${instant(dueAt)}`,
    );
  return cases.length === 0
    ? instant(row.due_at)
    : sql<number | null>`case ${sql.join(cases, sql` `)} else ${instant(row.due_at)} end`;
}
