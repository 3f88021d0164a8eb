/**
 * Which submission counts for a student: their own or, for group work, one that they took part in. People who join the
 * group later have no part in it. A student who has submitted with several groups gets a grade from each, and these are
 * compared like attempts. So the order of grading and releasing decides nothing.
 */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { anyActivitiesById } from "#slices/activities/api.ts";
import { scoredAttempts, scoresOfWork } from "#slices/grading/api.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";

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
  /** Whether their last attempt has no grade, and staff haven't chosen another instead, or an earlier one needs a grader. */
  readonly isToGrade: boolean;
  /** The number of the submission's latest attempt, and of the one that staff have chosen. */
  readonly attempt: number;
  readonly chosenAttempt: number | null;
  /** The last attempt that they took part in. It's an earlier one if the group has submitted again without them. */
  readonly ownAttempt: number;
  readonly grade: Pick<GradesTable, (typeof gradeColumns)[number]> | null;
}

const gradeColumns = ["graded_at", "graded_by", "released_at"] as const;

interface WorkQuestion {
  readonly assignments: readonly string[];
  /** Everyone if absent. */
  readonly studentIds?: readonly string[];
}

/** The submission that counts for each student in each assignment, by `gradeKey`. Students without one are missing. */
export async function workThatCounts(
  db: Db,
  question: WorkQuestion,
): Promise<ReadonlyMap<string, CountedWork>> {
  const parts = await partsOf(db, question);
  const torn = [...parts.values()].flatMap((all) => (all.length > 1 ? all : []));
  const choose = torn.length === 0 ? latestOf : await loadChoice(db, torn);
  return new Map([...parts].map(([key, all]) => [key, choose(all)]));
}

/** The part that came in last. */
export const latestOf = (parts: readonly CountedWork[]): CountedWork =>
  parts.reduce((one, other) => (other.receivedAt < one.receivedAt ? one : other));

/** Returns a function that chooses among one student's parts. Only released grades are compared, because the student sees the choice. */
async function loadChoice(db: Db, torn: readonly CountedWork[]) {
  const assignmentIds = [...new Set(torn.map((part) => part.assignmentId))];
  const studentIds = [...new Set(torn.map((part) => part.studentId))];
  const assignments = await anyActivitiesById(db, assignmentIds);
  const current = await db
    .selectFrom("counted_submissions")
    .selectAll()
    .where("assignment_id", "in", assignmentIds)
    .where("student_id", "in", studentIds)
    .execute();
  const currentBy = new Map(current.map((row) => [gradeKey(row.submission_id, row.student_id), row]));
  const scores = Map.groupBy(
    await scoresOfWork(
      db,
      torn.map((part) => part.submissionId),
      studentIds,
    ),
    (score) => gradeKey(score.work_id, score.student_id),
  );
  const keyOf = (part: CountedWork) => gradeKey(part.submissionId, part.studentId);
  function worthOf(part: CountedWork): number {
    const assignment = assignments.get(part.assignmentId);
    if (currentBy.get(keyOf(part))?.is_chosen) return Infinity;
    if (part.grade?.released_at == null) return -1;
    if (assignment?.counted_attempt !== "best") return 0;
    const scored = scoredAttempts(scores.get(keyOf(part)) ?? [], assignment.points_max_hundredths);
    return Math.max(0, ...scored.map(({ hundredths }) => hundredths));
  }
  return (parts: readonly CountedWork[]): CountedWork => {
    const most = Math.max(...parts.map(worthOf));
    const best = parts.filter((part) => worthOf(part) === most);
    return best.find((part) => currentBy.has(keyOf(part))) ?? latestOf(best);
  };
}

/** The submissions that each student has a part in, by `gradeKey`. */
export async function partsOf(
  db: Db,
  { assignments: assignmentIds, studentIds }: WorkQuestion,
): Promise<Map<string, CountedWork[]>> {
  if (studentIds?.length === 0 || assignmentIds.length === 0) return new Map();
  const attempts = db
    .selectFrom("submissions")
    .innerJoin("submission_attempts as made", "made.submission_id", "submissions.id")
    .select([
      "submissions.assignment_id as assignmentId",
      "submissions.id as submissionId",
      "submissions.group_id as groupId",
      "submissions.withdrawn_at as withdrawnAt",
      "submissions.attempt as attempt",
      "submissions.chosen_attempt as chosenAttempt",
      "submissions.latest_at_choice as latestAtChoice",
      "made.attempt as ownAttempt",
      "made.received_at as receivedAt",
    ]);
  const courseIds =
    studentIds?.length === 1
      ? [...(await anyActivitiesById(db, assignmentIds)).values()].map((row) => row.course_id)
      : [];
  const isSome = studentIds !== undefined;
  const ids = studentIds ?? [];
  // Each query names the student in the table that it starts from, so that classmates' work doesn't make a watched read run again.
  const own = attempts
    .whereRef("made.attempt", "=", "submissions.attempt")
    .where("submissions.assignment_id", "in", assignmentIds)
    .select("submissions.student_id as studentId")
    .where("submissions.group_id", "is", null);
  const shared = attempts
    .innerJoin("submission_members", (join) =>
      join
        .onRef("submission_members.submission_id", "=", "submissions.id")
        .onRef("submission_members.attempt", "=", "made.attempt"),
    )
    .select("submission_members.student_id as studentId")
    .where("submission_members.assignment_id", "in", assignmentIds)
    .where("submissions.group_id", "is not", null)
    // Members who have left keep their attempts, unless `takePart` has found that nothing counts for them.
    .where((each) =>
      each("made.attempt", "=", each.ref("submissions.attempt")).or(
        each("made.withdrawn_at", "is", null).and(
          each.exists(
            each
              .selectFrom("counted_submissions as counted")
              .select("counted.student_id")
              .whereRef("counted.assignment_id", "=", "submission_members.assignment_id")
              .whereRef("counted.student_id", "=", "submission_members.student_id"),
          ),
        ),
      ),
    );
  const graded = attempts
    .innerJoin("grades", (join) =>
      join.onRef("grades.submission_id", "=", "submissions.id").onRef("grades.attempt", "=", "made.attempt"),
    )
    .select(["grades.student_id as studentId", "needs_regrading", "waiting_attempt", ...gradeColumns]);
  const [ownParts, sharedParts, grades] = await Promise.all([
    own.$if(isSome, (each) => each.where("submissions.student_id", "in", ids)).execute(),
    shared.$if(isSome, (each) => each.where("submission_members.student_id", "in", ids)).execute(),
    graded
      .where("grades.assignment_id", "in", assignmentIds)
      .$if(isSome, (each) => each.where("grades.student_id", "in", ids))
      // One student's grades are found by their course. Otherwise SQLite would read the whole class's.
      .$if(courseIds.length > 0, (each) => each.where("grades.course_id", "in", [...new Set(courseIds)]))
      .execute(),
  ]);
  const work = new Map(
    [...ownParts, ...sharedParts]
      .sort((one, other) => one.ownAttempt - other.ownAttempt)
      .map((part) => [gradeKey(part.submissionId, part.studentId), ungradedPart(part)]),
  );
  for (const { graded_at, graded_by, released_at, needs_regrading, waiting_attempt, ...row } of grades) {
    const key = gradeKey(row.submissionId, row.studentId);
    const known = work.get(key);
    work.set(key, {
      ...(known ?? ungradedPart(row)),
      isToGrade:
        needs_regrading ||
        waiting_attempt !== null ||
        (known?.isToGrade === true && known.ownAttempt > Math.max(row.ownAttempt, row.latestAtChoice ?? 0)),
      grade: { graded_at, graded_by, released_at },
    });
  }
  return Map.groupBy(work.values(), (part) => gradeKey(part.assignmentId, part.studentId));
}

function ungradedPart({
  withdrawnAt,
  latestAtChoice: _,
  ...row
}: Omit<CountedWork, "isWithdrawn" | "isToGrade" | "grade"> & {
  readonly withdrawnAt: number | null;
  readonly latestAtChoice: number | null;
}): CountedWork {
  return { ...row, isWithdrawn: withdrawnAt !== null, isToGrade: withdrawnAt === null, grade: null };
}
