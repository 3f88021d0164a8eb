/** Decides which group's work counts when the two accounts of a person took part in different ones. Both submissions stay as they are. */

import type { Kysely } from "kysely";
import { gradeKey } from "#contributions/grades.ts";
import { gather } from "#kernel/contributions/point.ts";
import { type AccountMerge, chosenIn } from "#kernel/declare/person-life.ts";
import { dropScores } from "#slices/grading/api.ts";
import { partsOf } from "../submissions/belonging.ts";
import { countFor } from "../submissions/take-part.ts";
import type { AssignmentsTables } from "../tables.ts";
import { givenFor, gradeThatCounts } from "./merge-grading.ts";

type Db = Kysely<AssignmentsTables>;

/** The assignments in which the accounts have different groups' work, each with its grade and the one that counts. */
export async function inDifferentGroups(db: Db, merge: AccountMerge, limit: number) {
  const { from, into } = merge;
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
    const parts = await partsOf(db, { assignments: [assignmentId], studentIds: [from, into] });
    async function sideOf(studentId: string, submissionId: string) {
      const part = parts
        .get(gradeKey(assignmentId, studentId))
        ?.find((each) => each.submissionId === submissionId);
      const grade = await givenFor(db, { id: submissionId, assignment_id: assignmentId }, studentId);
      return { studentId, submissionId, grade, isSubmitted: part?.isWithdrawn === false };
    }
    const [theirs, kept] = [await sideOf(from, fromId), await sideOf(into, intoId)];
    const grade = gradeThatCounts(theirs.grade, kept.grade);
    const isTheirs = grade === undefined ? theirs.isSubmitted && !kept.isSubmitted : grade === theirs.grade;
    const counting =
      chosenIn(merge, assignmentId, { from: theirs, into: kept }) ?? (isTheirs ? theirs : kept);
    return [{ assignmentId, theirs, kept, counting }];
  });
}

/** Gives both accounts the work that counts, in one assignment. Returns whether there was one. */
export async function mergeGroupWork(tx: Db, merge: AccountMerge): Promise<boolean> {
  const [both] = await inDifferentGroups(tx, merge, 1);
  if (both === undefined) return false;
  const { assignmentId, theirs, kept, counting } = both;
  const { studentId } = counting === kept ? theirs : kept;
  const isChosen = theirs.grade !== undefined && kept.grade !== undefined;
  for (const each of [theirs, kept])
    await countFor(
      tx,
      { assignmentId, studentId: each.studentId, submissionId: counting.submissionId },
      { isChosen },
    );
  // If this account was once in that group too, its old grade must not take the place of the one that counts.
  if (counting.grade) {
    await tx
      .deleteFrom("grades")
      .where("submission_id", "=", counting.submissionId)
      .where("student_id", "=", studentId)
      .execute();
    await dropScores(tx, counting.submissionId, studentId);
  }
  return true;
}
