/**
 * Who a submission belongs to. It is the student who submitted it or, for group work, everyone who was in the group
 * when the latest attempt came in. People who join the group later have no part in it and get no grade. People who
 * leave keep both, even if their next group submits the same assignment. Everything that reports on a student's work asks here: the assignment page, grades, progress,
 * observers and reminders.
 */
import type { Kysely } from "kysely";
import { markKey } from "#slices/courses/api.ts";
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

/** The submission that counts for each student in each assignment, by `markKey`. Students without one are missing. */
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
  const anyLatest = db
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
  // By the assignment: that is what the index begins with.
  const latest = anyLatest.where(
    "submissions.assignment_id",
    "in",
    "length" in assignments
      ? assignments
      : db.selectFrom("assignments").select("id").where("course_id", "=", assignments.courseId),
  );
  const isSome = studentIds !== undefined;
  const ids = studentIds ?? [];
  const own = latest.select("submissions.student_id as studentId").where("submissions.group_id", "is", null);
  const shared = latest
    .innerJoin("submission_members", (join) =>
      join
        .onRef("submission_members.submission_id", "=", "submissions.id")
        .onRef("submission_members.attempt", "=", "submissions.attempt"),
    )
    .select("submission_members.student_id as studentId")
    .where("submissions.group_id", "is not", null);
  // If a student leaves and the group then submits again, the student keeps the grade for the attempt they took part
  // in. It is as old as that attempt.
  const graded = (ids.length === 1 ? anyLatest : latest)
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
  const courseIds =
    "length" in assignments
      ? db.selectFrom("assignments").select("course_id").where("id", "in", assignments)
      : [assignments.courseId];
  const grades = await graded
    .$if(isSome, (each) => each.where("grades.student_id", "in", ids))
    // One student's grades are found by their course. Given the assignments too, SQLite would read the whole class's.
    .$if(ids.length === 1, (each) => each.where("grades.course_id", "in", courseIds))
    .execute();
  const asked = "length" in assignments ? new Set(assignments) : null;
  const work = new Map<string, Part>(parts.map((part) => [partKey(part), part]));
  for (const { gradedReceivedAt: receivedAt, releasedAt, ...row } of grades) {
    if (asked?.has(row.assignmentId) === false) continue;
    const grade = { releasedAt, receivedAt };
    work.set(partKey(row), { ...(work.get(partKey(row)) ?? { ...row, receivedAt }), grade });
  }
  const chosen = new Map<string, Part>();
  for (const part of work.values()) {
    const key = markKey(part.assignmentId, part.studentId);
    const known = chosen.get(key);
    if (known === undefined || counts(part, known)) chosen.set(key, part);
  }
  for (const [key, { withdrawnAt, grade: _, ...row }] of chosen)
    counted.set(key, { ...row, isWithdrawn: withdrawnAt !== null });
  return counted;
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
