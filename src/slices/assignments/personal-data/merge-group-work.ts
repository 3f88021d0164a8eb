/** Decides which group's work counts when the two accounts of a person took part in different ones. Both submissions stay as they are. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { scoredAttempts, scoresOfWork } from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { type CountedWork, workThatCounts } from "../submissions/belonging.ts";
import { countFor } from "../submissions/take-part.ts";
import type { AssignmentsTables } from "../tables.ts";
import { gradeThatCounts } from "./merge-grading.ts";

type Db = Kysely<AssignmentsTables>;

/** The assignments in which the accounts have different groups' work. What counts follows the rule for a student's own work. */
export async function inDifferentGroups(db: Db, { from, into }: AccountMerge, limit: number) {
  const rows = await db
    .selectFrom("counted_submissions as theirs")
    .innerJoin("counted_submissions as kept", "kept.assignment_id", "theirs.assignment_id")
    .select([
      "kept.assignment_id as assignmentId",
      "theirs.submission_id as fromId",
      "kept.submission_id as intoId",
    ])
    .where("theirs.student_id", "=", from)
    .where("kept.student_id", "=", into)
    .whereRef("kept.submission_id", "!=", "theirs.submission_id")
    .orderBy("kept.assignment_id")
    .limit(limit)
    .execute();
  return gather(rows, async ({ assignmentId, fromId, intoId }) => {
    const works = await workThatCounts(db, { assignments: [assignmentId], studentIds: [from, into] });
    async function sideOf(studentId: string, submissionId: string) {
      const work = works.get(gradeKey(assignmentId, studentId));
      return {
        studentId,
        submissionId,
        isSubmitted: work?.isWithdrawn === false,
        grade: await gradeOf(db, work),
      };
    }
    const [theirs, kept] = [await sideOf(from, fromId), await sideOf(into, intoId)];
    const grade = gradeThatCounts(theirs.grade, kept.grade);
    // Without any grade, the kept account's work counts, unless it was withdrawn.
    const isKept = grade === undefined ? kept.isSubmitted : grade === kept.grade;
    return [{ assignmentId, theirs, kept, counting: isKept ? kept : theirs }];
  });
}

/** Gives both accounts the work that counts, in one assignment. Returns whether there was one. */
export async function mergeGroupWork(tx: Db, merge: AccountMerge): Promise<boolean> {
  const [both] = await inDifferentGroups(tx, merge, 1);
  if (both === undefined) return false;
  const { assignmentId, theirs, kept, counting } = both;
  const { studentId, submissionId: leftId } = counting === kept ? theirs : kept;
  await countFor(tx, { assignmentId, studentId, submissionId: counting.submissionId }, leftId);
  // If this account was once in that group too, its old grade must not take the place of the one that counts.
  if (counting.grade !== undefined)
    await tx
      .deleteFrom("grades")
      .where("submission_id", "=", counting.submissionId)
      .where("student_id", "=", studentId)
      .execute();
  return true;
}

async function gradeOf(db: Db, work: CountedWork | undefined) {
  if (!work?.grade) return undefined;
  const scores = await scoresOfWork(db, [work.submissionId], [work.studentId]);
  const { points_max_hundredths } = await assignmentRow(db, work.assignmentId);
  const latest = scoredAttempts(scores, points_max_hundredths).at(-1);
  return latest && { hundredths: latest.hundredths, released_at: work.grade.released_at };
}
