/** Submissions as graders see them, each with the files of one attempt and its grade, in a fixed number of queries. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { Looking } from "#contributions/subject.ts";
import { tablesOf } from "#engines/store/port.ts";
import { gather } from "#kernel/contributions/point.ts";
import { peopleByIds } from "#slices/identity/api.ts";
import { isLate } from "../deadlines/dates.ts";
import { loadDeadlines } from "../deadlines/extensions.ts";
import { loadWorkToCount } from "../grading/counted-grades.ts";
import { loadWhosePoints } from "../grading/own-points.ts";
import { nameView } from "../grading/pseudonyms.ts";
import { loadShownGrades } from "../grading/shown-grades.ts";
import type {
  AssignmentsTable,
  AssignmentsTables,
  SubmissionAttemptsTable,
  SubmissionsTable,
} from "../tables.ts";
import { attemptKey, filesOfAttempts, staffSubmissionOf } from "./attempts.ts";
import { workThatCounts } from "./belonging.ts";
import type { SubmittedWork } from "./submission-schema.ts";

/** The attempt of each of `rows` that graders get, or else `asked`, by the submission's id. */
export async function attemptsForGraders(
  looking: Looking,
  assignment: AssignmentsTable,
  rows: readonly SubmissionsTable[],
  asked?: number,
): Promise<Map<string, SubmissionAttemptsTable>> {
  const several = asked === undefined ? rows.filter((row) => row.attempt > 1) : [];
  const toCount = await loadWorkToCount(looking, assignment, several);
  const numbers = rows.map((row) => [row.id, asked ?? (row.attempt > 1 ? toCount(row).attempt : 1)] as const);
  const attempts = await gather([...Map.groupBy(numbers, ([, attempt]) => attempt)], ([attempt, some]) =>
    tablesOf<AssignmentsTables>(looking.database)
      .selectFrom("submission_attempts")
      .selectAll()
      .where(
        "submission_id",
        "in",
        some.map(([id]) => id),
      )
      .where("attempt", "=", attempt)
      .execute(),
  );
  return new Map(attempts.map((each) => [each.submission_id, each]));
}

/** The submissions in `rows`, all for `assignment`, in the same order. `asked` must be an attempt that they have. */
export async function workOf(
  looking: Looking,
  assignment: AssignmentsTable,
  rows: readonly SubmissionsTable[],
  asked?: number,
): Promise<SubmittedWork[]> {
  if (rows.length === 0) return [];
  const db = tablesOf<AssignmentsTables>(looking.database);
  const ids = rows.map((row) => row.id);
  const attemptBy = await attemptsForGraders(looking, assignment, rows, asked);
  const attempts = [...attemptBy.values()];
  const everyAttempt = await db
    .selectFrom("submission_attempts")
    .select(["submission_id", "attempt", "received_at", "file_name", "media_type", "bytes", "sha256"])
    .where("submission_id", "in", ids)
    .where("withdrawn_at", "is", null)
    .orderBy("attempt")
    .execute();
  const attemptsOf = Map.groupBy(everyAttempt, (each) => each.submission_id);
  const grades = await db.selectFrom("grades").selectAll().where("submission_id", "in", ids).execute();
  const files = await filesOfAttempts(db, [...attempts, ...everyAttempt]);
  const deadlineOf = await loadDeadlines(db, assignment, rows.map(ownerKey));
  const members = await membersOf(db, rows, attemptBy);
  const counted = await workThatCounts(db, {
    assignments: [assignment.id],
    studentIds: [...new Set([...members.values()].flat())],
  });
  const gradeBy = new Map(grades.map((grade) => [gradeKey(grade.submission_id, grade.student_id), grade]));
  const names = await nameView(db, assignment.id, [
    ...rows.map((row) => row.student_id),
    ...[...members.values()].flat(),
  ]);
  const gradeOf = await loadShownGrades(looking, grades, "staff");
  const whosePoints = await loadWhosePoints(db, assignment, rows);
  const staff = await peopleByIds(
    db,
    attempts.flatMap((each) => (each.staff_reason === null ? [] : each.submitted_by)),
  );
  return rows.map((row) => {
    const attempt = present(attemptBy.get(row.id), "the submission has this attempt");
    const ofAttempt = (files.get(attemptKey(attempt)) ?? []).map((file, at) =>
      names.fileOf(row.student_id, file, at + 1, row.id),
    );
    const { dates, lateAfter } = deadlineOf(ownerKey(row));
    // An earlier attempt of a group can be by other members.
    const tookPart = members.get(row.id) ?? [];
    const firstId = tookPart.includes(row.student_id) ? row.student_id : (tookPart[0] ?? row.student_id);
    const hasGroupPoints = (id: string) => whosePoints(row, id, attempt.attempt) === "group";
    const hasOwnPoints = whosePoints(row, firstId, attempt.attempt) === "own";
    const gradedId = hasOwnPoints ? (tookPart.find(hasGroupPoints) ?? firstId) : firstId;
    const name = (personId: string) => ({
      personId: names.idOf(personId, row.id),
      name: names.nameOf(personId, row.id),
    });
    const isOutside = (id: string) => counted.get(gradeKey(assignment.id, id))?.submissionId !== row.id;
    const outside = names.hidesNames ? [] : (members.get(row.id) ?? []).filter(isOutside);
    return {
      submissionId: row.id,
      studentId: names.idOf(row.student_id, row.id),
      studentName: name(row.student_id).name,
      attempt: names.attemptOf(attempt.attempt),
      file: ofAttempt[0] ?? null,
      files: ofAttempt,
      text: attempt.text_answer,
      receivedAt: names.hidesNames ? 0 : attempt.received_at,
      queuedAt: names.hidesNames ? null : attempt.queued_at,
      byStaff: names.hidesNames ? null : staffSubmissionOf(attempt, staff),
      dueAt: names.hidesNames ? assignment.due_at : dates.dueAt,
      late: !names.hidesNames && isLate(lateAfter, attempt.received_at),
      groupId: names.hidesNames ? null : row.group_id,
      members: names
        .membersOf(row.student_id, members.get(row.id) ?? [row.student_id])
        .filter((id) => !outside.includes(id))
        .map(name),
      notCountedFor: outside.map(name),
      grade: gradeOf(gradeBy.get(gradeKey(row.id, gradedId)), attempt.attempt),
      attempts: (names.hidesNames ? [] : (attemptsOf.get(row.id) ?? [])).map((each) => ({
        attempt: each.attempt,
        receivedAt: each.received_at,
        late: isLate(lateAfter, each.received_at),
        fileCount: files.get(attemptKey(each))?.length ?? 0,
      })),
      version: names.versionOf(row),
    };
  });
}

/** The key for a submission's extension. */
export function ownerKey(row: Pick<SubmissionsTable, "student_id" | "group_id">): string {
  return row.group_id ?? row.student_id;
}

/** Who was in the group when each of `attempts` came in, by submission. */
async function membersOf(
  db: Kysely<AssignmentsTables>,
  rows: readonly SubmissionsTable[],
  attempts: ReadonlyMap<string, SubmissionAttemptsTable>,
): Promise<ReadonlyMap<string, readonly string[]>> {
  const ids = rows.filter(({ group_id }) => group_id !== null).map(({ id }) => id);
  if (ids.length === 0) return new Map();
  const members = await db
    .selectFrom("submission_members")
    .selectAll()
    .where("submission_id", "in", ids)
    .execute();
  const byId = Map.groupBy(
    members.filter((each) => each.attempt === attempts.get(each.submission_id)?.attempt),
    (each) => each.submission_id,
  );
  return new Map(ids.map((id) => [id, (byId.get(id) ?? []).map((each) => each.student_id)]));
}
