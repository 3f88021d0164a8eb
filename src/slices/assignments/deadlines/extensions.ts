/** Loads the dates that apply to students and groups: those that they were assigned, with their extensions. */

import { type Kysely, sql } from "kysely";
import type { Dates } from "#contributions/assigned.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { DatedActivity, ExtensionRow, Timing } from "#slices/activities/api.ts";
import { selectExtensions, termsOf } from "#slices/activities/api.ts";
import { loadAssigned } from "#slices/courses/api.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import type { AssignmentDates } from "./dates.ts";

type Db = Kysely<AssignmentsTables>;

export const assignmentTiming: Timing = { dates: ["opensAt", "dueAt", "closesAt"] };

export type DatedRow = DatedActivity & Pick<AssignmentsTable, "attempts_max">;

/** One assignment, for one student or group. */
export interface Deadline {
  readonly isAssigned: boolean;

  readonly dates: AssignmentDates;
  /** Their dates without the extension. */
  readonly assignedDates: AssignmentDates;
  readonly extension: ExtensionRow | undefined;
}

export interface Deadlines {
  (row: DatedRow, ownerKey: string): Deadline;
  /** The students and groups whose dates may differ from the assignment's. */
  readonly ownerKeys: () => string[];
}

/** The dates for a student with these assigned dates and this extension. By default, the assignment's own. */
export function datesOf(
  row: DatedRow,
  assigned: readonly Dates[] = [],
  extension?: ExtensionRow,
): AssignmentDates {
  const { dates, extraAttempts } = termsOf(
    assignmentTiming,
    row,
    assigned,
    extension === undefined ? [] : [extension],
  );
  const attemptsMax = row.attempts_max === null ? null : row.attempts_max + extraAttempts;
  return { availableFrom: dates.opensAt, dueAt: dates.dueAt, untilAt: dates.closesAt, attemptsMax };
}

/** Loads the deadlines of these students and groups, or of everyone, in a fixed number of queries. */
export async function loadDeadlines(
  db: Db,
  rows: readonly DatedRow[],
  ownerKeys?: readonly string[],
): Promise<Deadlines> {
  const assigned = await loadAssigned(
    db,
    rows.map((row) => row.course_id),
    ownerKeys,
  );
  let select = selectExtensions(db).where(
    "scope_id",
    "in",
    rows.map(({ id }) => id),
  );
  if (ownerKeys !== undefined) select = select.where("owner_id", "in", ownerKeys);
  const granted = rows.length === 0 || ownerKeys?.length === 0 ? [] : await select.execute();
  const extensions = new Map(granted.map((row) => [gradeKey(row.scope_id, row.owner_id), row]));
  // Reports ask for every student and assignment, and most have the same dates.
  const common = new Map(rows.filter(({ id }) => !assigned.ids.has(id)).map((row) => [row, datesOf(row)]));
  function deadlineOf(row: DatedRow, ownerKey: string): Deadline {
    const own = assigned.of(row.id, ownerKey);
    const assignedDates = common.get(row) ?? datesOf(row, own);
    const extension = extensions.get(gradeKey(row.id, ownerKey));
    return {
      isAssigned: own.length > 0,

      dates: extension === undefined ? assignedDates : datesOf(row, own, extension),
      assignedDates,
      extension,
    };
  }
  return Object.assign(deadlineOf, {
    ownerKeys: () => [...new Set([...assigned.ownerIds(), ...granted.map((row) => row.owner_id)])],
  });
}

/** The same for one assignment and one student or group. */
export async function loadDeadline(db: Db, row: DatedRow, ownerKey: string): Promise<Deadline> {
  return (await loadDeadlines(db, [row], [ownerKey]))(row, ownerKey);
}

/**
 * The dates that apply to a submission: those of the student or group that submitted it, even if the group has changed.
 */
export async function datesOfWork(
  db: Db,
  assignment: AssignmentsTable,
  work: Pick<SubmissionsTable, "group_id" | "student_id">,
): Promise<AssignmentDates> {
  return (await loadDeadline(db, assignment, work.group_id ?? work.student_id)).dates;
}

/** Whether an extension gives them more time. */
export function isExtended({ dates, assignedDates }: Deadline): boolean {
  return dates.dueAt !== assignedDates.dueAt || dates.untilAt !== assignedDates.untilAt;
}

/** The due date of the submission that a query calls `work`, to filter and sort late work. */
export function dueAtInQuery(row: DatedRow, deadlineOf: Deadlines) {
  const instant = (at: number | null) => sql<number | null>`cast(${at} as bigint)`;
  const cases = [...Map.groupBy(deadlineOf.ownerKeys(), (key) => deadlineOf(row, key).dates.dueAt)]
    .filter(([dueAt]) => dueAt !== row.due_at)
    .map(
      ([dueAt, keys]) =>
        sql`when coalesce("work"."group_id", "work"."student_id") in (${sql.join(keys)}) then ${instant(dueAt)}`,
    );
  return cases.length === 0
    ? instant(row.due_at)
    : sql<number | null>`case ${sql.join(cases, sql` `)} else ${instant(row.due_at)} end`;
}
