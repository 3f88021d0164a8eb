/** What students have done in an assignment, for their standing. */

import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { FactSource, Facts } from "#slices/activities/api.ts";
import { recordFacts } from "#slices/activities/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import type { CountedWork } from "./belonging.ts";
import { workThatCounts } from "./belonging.ts";

/** The facts of the submission that counts for a student. */
export function factsOfWork({
  isWithdrawn,
  isToGrade,
  receivedAt,
  groupId,
  grade,
}: CountedWork): Partial<Facts> {
  return {
    is_started: true,
    ...(!isWithdrawn && { is_submitted: true, submitted_at: receivedAt, group_id: groupId }),
    to_grade: Number(isToGrade),
    ...(grade && {
      hundredths: grade.points_hundredths,
      graded_at: grade.graded_at,
      graded_by: grade.graded_by,
      released_at: grade.released_at,
    }),
  };
}

/** A draft counts unless it's empty. */
export const assignmentFacts: FactSource = async (database, { id }, ownerIds) => {
  const db = tablesOf<AssignmentsTables>(database);
  const ownersIn = (table: "submission_drafts" | "submission_draft_files") =>
    db
      .selectFrom(table)
      .select("owner_key")
      .where("assignment_id", "=", id)
      .where("owner_key", "in", ownerIds);
  const drafts = [
    ...(await ownersIn("submission_drafts").where("text", "<>", "").execute()),
    ...(await ownersIn("submission_draft_files").execute()),
  ];
  const drafting = new Set(drafts.map((row) => row.owner_key));
  const counted = await workThatCounts(db, { assignments: [id], studentIds: ownerIds });
  return ownerIds.map((ownerId) => {
    const work = counted.get(gradeKey(id, ownerId));
    return [ownerId, { ...(work && factsOfWork(work)), is_in_progress: drafting.has(ownerId) }];
  });
};

/** Call it after every change to the drafts, submissions or grades of these students or groups. */
export const recordWork = (tx: Database, assignmentId: string, ownerIds: Iterable<string>) =>
  recordFacts(tx, assignmentFacts, assignmentId, ownerIds);
