/**
 * Who a submission belongs to. It is the student who submitted it or, for group work, everyone who was in the group
 * when the latest attempt came in. People who join the group later have no part in it and get no grade. People who
 * leave keep both, even if their next group submits the same assignment. Everything that reports on a student's work asks here: the assignment page, grades, progress,
 * observers and reminders.
 */
import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import type { AssignmentsTables } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/** The submission that counts for one student in one assignment. */
export interface CountedWork {
  readonly assignmentId: string;
  readonly studentId: string;
  readonly submissionId: string;
  /** The group that submitted it, or null for a student's own work. */
  readonly groupId: string | null;
  readonly receivedAt: number;
  /** It was withdrawn and nothing has replaced it. */
  readonly isWithdrawn: boolean;
}

/** The submission that counts for each student in each assignment, by `gradeKey`. Students without one are missing. */
export async function workThatCounts(
  db: Db,
  {
    assignments,
    studentIds,
  }: {
    readonly assignments: readonly string[] | { readonly courseId: string };
    /** Everyone if absent. */
    readonly studentIds?: readonly string[];
  },
): Promise<ReadonlyMap<string, CountedWork>> {
  const counted = new Map<string, CountedWork>();
  if (studentIds?.length === 0 || ("length" in assignments && assignments.length === 0)) return counted;
  const { assignmentIds, courseIds } = await idsOf(db, assignments);
  if (assignmentIds.length === 0 || courseIds.length === 0) return counted;
  const latest = db
    .selectFrom("submissions")
    .innerJoin("submission_attempts", (join) =>
      join
        .onRef("submission_attempts.submission_id", "=", "submissions.id")
        .onRef("submission_attempts.attempt", "=", "submissions.attempt"),
    )
    .select([
      "submissions.assignment_id as assignmentId",
      "submissions.id as submissionId",
      "submissions.group_id as groupId",
      "submissions.withdrawn_at as withdrawnAt",
      "submission_attempts.received_at as receivedAt",
    ]);
  const isSome = studentIds !== undefined;
  const ids = studentIds ?? [];
  // Each query names the student in the table that it starts from, so that classmates' work doesn't repeat the read.
  const own = latest
    .where("submissions.assignment_id", "in", assignmentIds)
    .select("submissions.student_id as studentId")
    .where("submissions.group_id", "is", null);
  const shared = latest
    .innerJoin("submission_members", (join) =>
      join
        .onRef("submission_members.submission_id", "=", "submissions.id")
        .onRef("submission_members.attempt", "=", "submissions.attempt"),
    )
    .select("submission_members.student_id as studentId")
    .where("submission_members.assignment_id", "in", assignmentIds)
    .where("submissions.group_id", "is not", null);
  // If a student leaves and the group then submits again, the student keeps the grade for the attempt they took part
  // in. It is as old as that attempt.
  const graded = latest
    .innerJoin("grades", "grades.submission_id", "submissions.id")
    .innerJoin("submission_attempts as graded", (join) =>
      join
        .onRef("graded.submission_id", "=", "grades.submission_id")
        .onRef("graded.attempt", "=", "grades.attempt"),
    )
    .select([
      "grades.student_id as studentId",
      "grades.released_at as releasedAt",
      "graded.received_at as gradedReceivedAt",
    ]);
  const parts = [
    ...(await own.$if(isSome, (each) => each.where("submissions.student_id", "in", ids)).execute()),
    ...(await shared.$if(isSome, (each) => each.where("submission_members.student_id", "in", ids)).execute()),
  ].map((row) => ({ ...row, grade: null }));
  const grades = await graded
    .$if(isSome, (each) => each.where("grades.student_id", "in", ids))
    // One student's grades are found by their course. Given the assignments too, SQLite would read the whole class's.
    .$if(isSome, (each) => each.where("grades.course_id", "in", courseIds))
    .$if(ids.length !== 1, (each) => each.where("submissions.assignment_id", "in", assignmentIds))
    .execute();
  const asked = new Set(assignmentIds);
  const work = new Map<string, Part>(parts.map((part) => [partKey(part), part]));
  for (const { gradedReceivedAt: receivedAt, releasedAt, ...row } of grades) {
    if (!asked.has(row.assignmentId)) continue;
    const grade = { releasedAt, receivedAt };
    work.set(partKey(row), { ...(work.get(partKey(row)) ?? { ...row, receivedAt }), grade });
  }
  const chosen = new Map<string, Part>();
  for (const part of work.values()) {
    const key = gradeKey(part.assignmentId, part.studentId);
    const known = chosen.get(key);
    if (known === undefined || counts(part, known)) chosen.set(key, part);
  }
  for (const [key, { withdrawnAt, grade: _, ...row }] of chosen)
    counted.set(key, { ...row, isWithdrawn: withdrawnAt !== null });
  return counted;
}

async function idsOf(db: Db, assignments: readonly string[] | { readonly courseId: string }) {
  const all = db.selectFrom("assignments");
  if ("length" in assignments) {
    const rows = await all.select("course_id").distinct().where("id", "in", assignments).execute();
    return { assignmentIds: assignments, courseIds: rows.map((row) => row.course_id) };
  }
  const rows = await all.select("id").where("course_id", "=", assignments.courseId).execute();
  return { assignmentIds: rows.map(({ id }) => id), courseIds: [assignments.courseId] };
}

/** A student's part in one submission. */
interface Part extends Omit<CountedWork, "isWithdrawn"> {
  readonly withdrawnAt: number | null;
  /** The student's grade: when it was released, and when the graded attempt came in. */
  readonly grade: { readonly releasedAt: number | null; readonly receivedAt: number } | null;
}

function partKey({ studentId, submissionId }: Pick<Part, "studentId" | "submissionId">): string {
  return `${submissionId} ${studentId}`;
}

/**
 * Whether `one` counts rather than `other`. A grade stays with the student: the one that they saw first, or the one for
 * the earlier attempt. Without grades, a current submission wins over a withdrawn one, then the later one wins.
 */
function counts(one: Part, other: Part): boolean {
  if (one.grade !== null && other.grade !== null) {
    const [shown, otherShown] = [one.grade.releasedAt ?? Infinity, other.grade.releasedAt ?? Infinity];
    return shown === otherShown ? one.grade.receivedAt < other.grade.receivedAt : shown < otherShown;
  }
  if (one.grade !== null || other.grade !== null) return one.grade !== null;
  if ((one.withdrawnAt === null) !== (other.withdrawnAt === null)) return one.withdrawnAt === null;
  return one.receivedAt > other.receivedAt;
}
