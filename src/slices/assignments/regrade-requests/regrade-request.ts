/** Reads the regrade requests of submissions. */

import type { Kysely } from "kysely";
import { tablesOf } from "#engines/store/port.ts";
import type { OpenRegradeRequests } from "#slices/activities/api.ts";
import { type NameView, openNames, selectChanges, threadReader } from "#slices/grading/api.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import type { RegradeRequest } from "../grading/grading-schema.ts";
import type { RegradeRequestsTable } from "../grading/grading-tables.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { submissionSubject } from "../subjects.ts";
import type { AssignmentsTables } from "../tables.ts";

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

/** The points last given for the grade that a request is about, without the late deduction: before it was opened, or by now. */
export async function pointsBeforeLateness(
  db: Kysely<AssignmentsTables>,
  row: RegradeRequestsTable,
  when: "opened" | "now" = "opened",
): Promise<number> {
  const change = await selectChanges(db)
    .select("hundredths")
    .where("work_id", "=", row.submission_id)
    .where("student_id", "=", row.student_id)
    // Ids sort by time.
    .$if(when === "opened", (earlier) => earlier.where("id", "<", row.id))
    .orderBy("id", "desc")
    .limit(1)
    .executeTakeFirst();
  return change?.hundredths ?? row.points_hundredths;
}

async function regradeRequestsOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly RegradeRequestsTable[],
  names: NameView,
): Promise<RegradeRequest[]> {
  const threadOf = await threadReader(db, rows);
  return rows.map((row) => ({
    ...threadOf(row),
    submissionId: row.submission_id,
    studentId: names.idOf(row.student_id),
    studentName: names.nameOf(row.student_id),
  }));
}

/** The open requests of these assignments, for the graders' To do. */
export const openRegradeRequests: OpenRegradeRequests = async (database, activityIds) => {
  const rows = await tablesOf<AssignmentsTables>(database)
    .selectFrom("regrade_requests as request")
    .innerJoin("submissions as work", "work.id", "request.submission_id")
    .select(["work.id", "work.course_id", "work.assignment_id", "work.student_id", "request.opened_at"])
    .where("request.assignment_id", "in", activityIds)
    .where("request.state", "=", "open")
    .orderBy("request.id")
    .execute();
  return rows.map((row) => ({
    activityId: row.assignment_id,
    studentId: row.student_id,
    openedAt: row.opened_at,
    path: submissionSubject.path({ courseId: row.course_id, id: row.id, parentId: row.assignment_id }),
  }));
};
