/** Decides which group's work counts when the two accounts of a person took part in different ones. Both submissions stay as they are. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { gather } from "#kernel/contributions/point.ts";
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import { dropScores } from "#slices/grading/api.ts";
import { type CountedWork, workThatCounts } from "../submissions/belonging.ts";
import { countFor } from "../submissions/take-part.ts";
import type { AssignmentsTables } from "../tables.ts";

type Db = Kysely<AssignmentsTables>;

/** The assignments in which the accounts have different groups' work. The work that has got further counts, or else the kept account's. */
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
    function sideOf(studentId: string, submissionId: string) {
      const work = works.get(gradeKey(assignmentId, studentId));
      return { studentId, submissionId, stage: stageOf(work), isGraded: Boolean(work?.grade) };
    }
    const [theirs, kept] = [sideOf(from, fromId), sideOf(into, intoId)];
    return [{ assignmentId, theirs, kept, counting: theirs.stage > kept.stage ? theirs : kept }];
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
  if (counting.isGraded) {
    await tx
      .deleteFrom("grades")
      .where("submission_id", "=", counting.submissionId)
      .where("student_id", "=", studentId)
      .execute();
    await dropScores(tx, counting.submissionId, studentId);
  }
  return true;
}

/** Submitted is further than withdrawn, graded is further than that, and released is furthest. */
function stageOf(work: CountedWork | undefined): number {
  if (work?.grade) return work.grade.released_at === null ? 2 : 3;
  return work?.isWithdrawn === false ? 1 : 0;
}
