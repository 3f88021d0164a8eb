/** Appeals: when a student may request a regrade, and how to read the rows. */

import type { Kysely } from "kysely";
import { dayMs } from "#base/time-units.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { Appeal } from "../grading/grading-schema.ts";
import type { AppealsTable } from "../grading/grading-tables.ts";
import { fromHundredths } from "../grading/points.ts";
import { type NameView, nameView, openNames } from "../grading/pseudonyms.ts";
import type { AssignmentsTables } from "../tables.ts";

export type MayAppeal =
  | { readonly may: true; readonly until: number }
  | { readonly may: false; readonly why: "not_released" | "not_offered" | "over" | "open" | "answered" };

/** Whether the student may appeal now: once per release, within the days after it, unless someone reopened it. */
export function mayAppeal({
  releasedAt,
  appealDays,
  earlier,
  now,
}: {
  readonly releasedAt: number | null;
  readonly appealDays: number | null;
  /** The latest appeal against this grade. */
  readonly earlier: Pick<AppealsTable, "released_at" | "state" | "reopened"> | null;
  readonly now: number;
}): MayAppeal {
  if (releasedAt === null) return { may: false, why: "not_released" };
  const until = releasedAt + (appealDays ?? 0) * dayMs;
  if (earlier?.state === "open") return { may: false, why: "open" };
  const isSameRelease = earlier !== null && earlier.released_at === releasedAt;
  if (isSameRelease && earlier.reopened === 1) return { may: true, until: Math.max(until, now) };
  if (appealDays === null) return { may: false, why: "not_offered" };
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
export function appealRefused(why: keyof typeof sentences): Refusal {
  return new Refusal(`appeal_${why}`, sentences[why], { kind: "failed_precondition" });
}

/** The latest appeal against a grade, or null. */
export async function latestAppeal(
  db: Kysely<AssignmentsTables>,
  { submissionId, studentId }: { readonly submissionId: string; readonly studentId: string },
): Promise<AppealsTable | null> {
  const row = await db
    .selectFrom("appeals")
    .selectAll()
    .where("submission_id", "=", submissionId)
    .where("student_id", "=", studentId)
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return row ?? null;
}

/** Appeals as the student sees them. */
export async function appealsForStudent(
  db: Kysely<AssignmentsTables>,
  rows: readonly AppealsTable[],
): Promise<Appeal[]> {
  const people = await peopleByIds(
    db,
    rows.map((row) => row.student_id),
  );
  return appealsOf(db, rows, openNames(people));
}

/** Appeals of one assignment, as graders may see them. */
export async function appealsForGraders(
  db: Kysely<AssignmentsTables>,
  rows: readonly AppealsTable[],
): Promise<Appeal[]> {
  const [first] = rows;
  if (first === undefined) return [];
  const names = await nameView(
    db,
    first.assignment_id,
    rows.map((row) => row.student_id),
  );
  if (!names.hidesNames) return appealsOf(db, rows, names);
  const seen: AppealsTable[] = [];
  for (const row of rows) seen.push({ ...row, points_hundredths: await pointsBeforeLateness(db, row) });
  return appealsOf(db, seen, names);
}

/** The points that the appeal is about, without the late deduction. */
async function pointsBeforeLateness(db: Kysely<AssignmentsTables>, row: AppealsTable): Promise<number> {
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

async function appealsOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly AppealsTable[],
  names: NameView,
): Promise<Appeal[]> {
  const people = await peopleByIds(
    db,
    rows.flatMap((row) => row.answered_by ?? []),
  );
  return rows.map((row) => ({
    appealId: row.id,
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
    isReopened: row.reopened === 1,
    version: row.version,
  }));
}
