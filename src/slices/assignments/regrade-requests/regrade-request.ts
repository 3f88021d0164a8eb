/** Regrade requests: when a student may request a regrade, and how to read the rows. */

import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { RegradeRequest } from "../grading/grading-schema.ts";
import type { RegradeRequestsTable } from "../grading/grading-tables.ts";
import { fromHundredths } from "../grading/points.ts";
import { type NameView, nameView, openNames } from "../grading/pseudonyms.ts";
import type { AssignmentsTables } from "../tables.ts";

export type MayRequestRegrade =
  | { readonly may: true; readonly until: number }
  | { readonly may: false; readonly why: "not_released" | "not_offered" | "over" | "open" | "answered" };

/** Whether the student may request a regrade now: once per release, within the days after it, unless someone reopened it. */
export function mayRequestRegrade({
  releasedAt,
  regradeRequestDays,
  earlier,
  now,
}: {
  readonly releasedAt: number | null;
  readonly regradeRequestDays: number | null;
  /** The latest regrade request for this grade. */
  readonly earlier: Pick<RegradeRequestsTable, "released_at" | "state" | "reopened"> | null;
  readonly now: number;
}): MayRequestRegrade {
  if (releasedAt === null) return { may: false, why: "not_released" };
  const until = releasedAt + (regradeRequestDays ?? 0) * dayMs;
  if (earlier?.state === "open") return { may: false, why: "open" };
  const isSameRelease = earlier !== null && earlier.released_at === releasedAt;
  if (isSameRelease && earlier.reopened) return { may: true, until: Math.max(until, now) };
  if (regradeRequestDays === null) return { may: false, why: "not_offered" };
  if (isSameRelease) return { may: false, why: "answered" };
  return now > until ? { may: false, why: "over" } : { may: true, until };
}

const sentences = {
  not_released: "There is no released grade to request a regrade for.",
  not_offered: "This assignment doesn't accept regrade requests. Ask your instructor.",
  over: "The time for regrade requests is over.",
  open: "You've already requested a regrade. Wait for the answer.",
  answered: "Your regrade request was answered. An instructor can reopen it.",
} as const;

/** The refusal that explains why not. */
export function regradeRequestRefused(why: keyof typeof sentences): Refusal {
  return new Refusal(`regrade_request_${why}`, sentences[why], { kind: "failed_precondition" });
}

/** The latest regrade request for a grade, or null. */
export async function latestRegradeRequest(
  db: Kysely<AssignmentsTables>,
  { submissionId, studentId }: { readonly submissionId: string; readonly studentId: string },
): Promise<RegradeRequestsTable | null> {
  const row = await db
    .selectFrom("regrade_requests")
    .selectAll()
    .where("submission_id", "=", submissionId)
    .where("student_id", "=", studentId)
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return row ?? null;
}

/** Regrade requests as the student sees them. */
export async function regradeRequestsForStudent(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestsTable[],
): Promise<RegradeRequest[]> {
  const people = await peopleByIds(
    db,
    rows.map((row) => row.student_id),
  );
  return regradeRequestsOf(db, rows, openNames(people));
}

/** Regrade requests of one assignment, as graders may see them. */
export async function regradeRequestsForGraders(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestsTable[],
): Promise<RegradeRequest[]> {
  const [first] = rows;
  if (first === undefined) return [];
  const names = await nameView(
    db,
    first.assignment_id,
    rows.map((row) => row.student_id),
  );
  if (!names.hidesNames) return regradeRequestsOf(db, rows, names);
  const seen: RegradeRequestsTable[] = [];
  for (const row of rows) seen.push({ ...row, points_hundredths: await pointsBeforeLateness(db, row) });
  return regradeRequestsOf(db, seen, names);
}

/** The points that the regrade request is about, without the late deduction. */
async function pointsBeforeLateness(
  db: Kysely<AssignmentsTables>,
  row: RegradeRequestsTable,
): Promise<number> {
  const change = await db
    .selectFrom("grade_changes")
    .select("raw_hundredths")
    .where("submission_id", "=", row.submission_id)
    .where("student_id", "=", row.student_id)
    .where("to_hundredths", "=", row.points_hundredths)
    .where("changed_at", "<=", row.opened_at)
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return change?.raw_hundredths ?? row.points_hundredths;
}

async function regradeRequestsOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestsTable[],
  names: NameView,
): Promise<RegradeRequest[]> {
  const people = await peopleByIds(
    db,
    rows.flatMap((row) => row.answered_by ?? []),
  );
  return rows.map((row) => ({
    regradeRequestId: row.id,
    submissionId: row.submission_id,
    studentId: names.idOf(row.student_id),
    studentName: names.nameOf(row.student_id),
    state: row.state,
    points: fromHundredths(row.points_hundredths),
    reason: row.reason,
    openedAt: row.opened_at,
    outcome: row.outcome,
    answer: row.answer,
    answeredBy:
      row.answered_by === null
        ? null
        : { personId: row.answered_by, name: people.get(row.answered_by)?.name ?? "" },
    answeredAt: row.answered_at,
    isReopened: row.reopened,
    version: row.version,
  }));
}
