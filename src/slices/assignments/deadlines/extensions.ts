/** The dates that apply to a student or group, including extensions. */
import { type Kysely, sql } from "kysely";
import type {
  AssignmentExtensionsTable,
  AssignmentsTable,
  AssignmentsTables,
  SubmissionsTable,
} from "../tables.ts";
import { type AssignmentDates, effectiveDates } from "./dates.ts";

export function datesOf(
  row: Pick<AssignmentsTable, "available_from" | "due_at" | "until_at" | "attempts_max">,
  extension: Pick<AssignmentExtensionsTable, "due_at" | "until_at" | "extra_attempts"> | undefined,
): AssignmentDates {
  const dates = {
    availableFrom: row.available_from,
    dueAt: row.due_at,
    untilAt: row.until_at,
    attemptsMax: row.attempts_max,
  };
  return effectiveDates(
    dates,
    extension === undefined
      ? null
      : {
          dueAt: extension.due_at,
          untilAt: extension.until_at,
          extraAttempts: extension.extra_attempts,
        },
  );
}

/**
 * When work is due for its owner, for queries that count or sort late work: `effectiveDates` in SQL. Takes the names
 * under which the query joins the two tables.
 */
export function dueAtInQuery(tables: { readonly assignment: string; readonly extension: string }) {
  const everybodys = sql.ref<number | null>(`${tables.assignment}.due_at`);
  const own = sql.ref<number | null>(`${tables.extension}.due_at`);
  return sql<number | null>`case when ${own} > ${everybodys} then ${own} else ${everybodys} end`;
}

/** The extension of this student or group for an assignment, if any. */
export function extensionOf(
  db: Kysely<AssignmentsTables>,
  assignmentId: string,
  ownerKey: string,
): Promise<AssignmentExtensionsTable | undefined> {
  return db
    .selectFrom("assignment_extensions")
    .selectAll()
    .where("assignment_id", "=", assignmentId)
    .where("owner_key", "=", ownerKey)
    .executeTakeFirst();
}

/**
 * The dates that apply to a submission: those of the student or group that submitted it, even if the group has changed.
 */
export async function datesOfWork(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  work: Pick<SubmissionsTable, "group_id" | "student_id">,
): Promise<AssignmentDates> {
  return datesOf(assignment, await extensionOf(db, assignment.id, work.group_id ?? work.student_id));
}

/** The extensions of these owners in these assignments, by `extensionKey`. */
export async function extensionsOf(
  db: Kysely<AssignmentsTables>,
  assignmentIds: readonly string[],
  ownerKeys: readonly string[],
): Promise<ReadonlyMap<string, AssignmentExtensionsTable>> {
  if (assignmentIds.length === 0 || ownerKeys.length === 0) return new Map();
  const rows = await db
    .selectFrom("assignment_extensions")
    .selectAll()
    .where("assignment_id", "in", assignmentIds)
    .where("owner_key", "in", ownerKeys)
    .execute();
  return new Map(rows.map((row) => [extensionKey(row.assignment_id, row.owner_key), row]));
}

export function extensionKey(assignmentId: string, ownerKey: string): string {
  return `${assignmentId} ${ownerKey}`;
}
