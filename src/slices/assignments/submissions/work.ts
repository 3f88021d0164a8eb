/** Submissions as graders see them, with their latest files and grades, in a fixed number of queries. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { gradeLookups, gradeOf } from "../assignment/assignments.ts";
import { isLate } from "../deadlines/dates.ts";
import { loadDeadlines } from "../deadlines/extensions.ts";
import { nameView } from "../grading/pseudonyms.ts";
import type { AssignmentsTable, AssignmentsTables, SubmissionsTable } from "../tables.ts";
import { attemptKey, filesOfAttempts, staffSubmissionOf } from "./attempts.ts";
import { workThatCounts } from "./belonging.ts";
import type { SubmittedWork } from "./submission-schema.ts";

/** The submissions in `rows`, all for `assignment`, in the same order. */
export async function workOf(
  db: Kysely<AssignmentsTables>,
  assignment: AssignmentsTable,
  rows: readonly SubmissionsTable[],
): Promise<SubmittedWork[]> {
  if (rows.length === 0) return [];
  const ids = rows.map((row) => row.id);
  const attempts = await db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", (join) =>
      join
        .onRef("submission_attempts.submission_id", "=", "submissions.id")
        .onRef("submission_attempts.attempt", "=", "submissions.attempt"),
    )
    .selectAll("submission_attempts")
    .where("submissions.id", "in", ids)
    .execute();
  const grades = await db.selectFrom("grades").selectAll().where("submission_id", "in", ids).execute();
  const files = await filesOfAttempts(db, attempts);
  const attemptBy = new Map(attempts.map((attempt) => [attempt.submission_id, attempt]));
  const deadlineOf = await loadDeadlines(db, [assignment], rows.map(ownerKey));
  const members = await membersOf(db, rows);
  const counted = await workThatCounts(db, {
    assignments: [assignment.id],
    studentIds: [...new Set([...members.values()].flat())],
  });
  const gradeBy = new Map(grades.map((grade) => [gradeKey(grade.submission_id, grade.student_id), grade]));
  const names = await nameView(db, assignment.id, [
    ...rows.map((row) => row.student_id),
    ...[...members.values()].flat(),
  ]);
  const lookups = await gradeLookups(
    db,
    grades,
    attempts.flatMap((each) => (each.staff_reason === null ? [] : each.submitted_by)),
  );
  return rows.map((row) => {
    const attempt = present(attemptBy.get(row.id), "every submission has its latest attempt");
    const ofAttempt = (files.get(attemptKey(attempt)) ?? []).map((file, at) => ({
      ...file,
      fileName: names.fileNameOf(row.student_id, file.fileName, at + 1),
    }));
    const { dueAt } = deadlineOf(assignment, ownerKey(row)).dates;
    const grade = gradeBy.get(gradeKey(row.id, row.student_id));
    const name = (personId: string) => ({ personId: names.idOf(personId), name: names.nameOf(personId) });
    const isOutside = (id: string) => counted.get(gradeKey(assignment.id, id))?.submissionId !== row.id;
    const outside = names.hidesNames ? [] : (members.get(row.id) ?? []).filter(isOutside);
    return {
      submissionId: row.id,
      studentId: names.idOf(row.student_id),
      studentName: name(row.student_id).name,
      attempt: names.attemptOf(row.attempt),
      file: ofAttempt[0] ?? null,
      files: ofAttempt,
      text: attempt.text_answer,
      receivedAt: names.hidesNames ? 0 : attempt.received_at,
      queuedAt: names.hidesNames ? null : attempt.queued_at,
      byStaff: names.hidesNames ? null : staffSubmissionOf(attempt, lookups.people),
      dueAt: names.hidesNames ? assignment.due_at : dueAt,
      late: !names.hidesNames && isLate(dueAt, attempt.received_at),
      groupId: names.hidesNames ? null : row.group_id,
      members: names
        .membersOf(row.student_id, members.get(row.id) ?? [row.student_id])
        .filter((id) => !outside.includes(id))
        .map(name),
      notCountedFor: outside.map(name),
      grade: grade === undefined ? null : gradeOf(grade, assignment.points_max_hundredths, lookups, names),
      version: names.versionOf(row),
    };
  });
}

/** A grade belongs to a submission and a student, so it can never appear next to another name. */
function gradeKey(submissionId: string, studentId: string): string {
  return `${submissionId} ${studentId}`;
}

/** The key for a submission's extension. */
export function ownerKey(row: Pick<SubmissionsTable, "student_id" | "group_id">): string {
  return row.group_id ?? row.student_id;
}

/** Everyone that group work counts for, by submission: the members when the latest attempt came in. */
async function membersOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly SubmissionsTable[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const ids = rows.filter(({ group_id }) => group_id !== null).map(({ id }) => id);
  if (ids.length === 0) return new Map();
  const members = await db
    .selectFrom("submission_members")
    .innerJoin("submissions", (join) =>
      join
        .onRef("submissions.id", "=", "submission_members.submission_id")
        .onRef("submissions.attempt", "=", "submission_members.attempt"),
    )
    .select(["submission_members.submission_id as id", "submission_members.student_id as studentId"])
    .where("submission_members.submission_id", "in", ids)
    .execute();
  const byId = Map.groupBy(members, ({ id }) => id);
  return new Map(ids.map((id) => [id, (byId.get(id) ?? []).map(({ studentId }) => studentId)]));
}
