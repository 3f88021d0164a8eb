/** What students have done in an assignment, for their standing. */

import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import type { ActivityRow, FactSource, Facts } from "#slices/activities/api.ts";
import { recordFacts } from "#slices/activities/api.ts";
import { scoredAttempts, scoresOfWork } from "#slices/grading/api.ts";
import type { AssignmentsTables } from "../tables.ts";
import type { CountedWork } from "./belonging.ts";
import { workThatCounts } from "./belonging.ts";
import { loadParticipation } from "./own-attempts.ts";

/** Returns a function that gives the facts of each of `works`, which are submissions for one assignment that count for a student. */
export async function loadFactsOfWork(
  database: Database,
  assignment: ActivityRow,
  works: readonly CountedWork[],
) {
  // A first attempt without a grade needs neither query, and a whole class sends those together.
  const graded = works.filter(({ grade }) => grade !== null);
  const scores = await scoresOfWork(
    database,
    graded.map(({ submissionId }) => submissionId),
    graded.map(({ studentId }) => studentId),
  );
  const scoresOf = Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id));
  const { countableAttempts } = await loadParticipation(
    tablesOf(database),
    works.flatMap(({ attempt, submissionId }) => (attempt > 1 ? submissionId : [])),
  );
  return (work: CountedWork): Partial<Facts> => {
    const { submissionId, studentId, isWithdrawn, receivedAt, grade } = work;
    const own = scoresOf.get(gradeKey(submissionId, studentId)) ?? [];
    const scored = scoredAttempts(own, assignment.points_max_hundredths);
    const attempts = (
      work.attempt > 1 ? countableAttempts(studentId, submissionId) : [{ attempt: 1, receivedAt }]
    )
      .map(({ attempt, receivedAt: submittedAt }) => ({
        attempt,
        submittedAt,
        hundredths: scored.find((each) => each.attempt === attempt)?.hundredths ?? null,
        ...(own.some((each) => each.attempt === attempt && each.waives_lateness) && { isWaived: true }),
        ...(attempt === work.chosenAttempt && { isChosen: true }),
      }))
      .filter(({ hundredths }) => !isWithdrawn || hundredths !== null);
    const isPlain = work.attempt === 1 && !attempts.some((each) => each.isWaived || each.isChosen);
    const hundredths = scored.at(-1)?.hundredths;
    return {
      is_started: true,
      ...(!isWithdrawn && { is_submitted: true, submitted_at: receivedAt, group_id: work.groupId }),
      // See `membersToGrade` for why hidden names matter.
      to_grade: Number(work.isToGrade && !(assignment.hides_names && work.ownAttempt < work.attempt)),
      ...(hundredths !== undefined && { hundredths, ...grade, group_id: work.groupId }),
      attempts: isPlain ? null : attempts,
    };
  };
}

/** A draft counts unless it's empty. */
export const assignmentFacts: FactSource = async (database, activity, ownerIds) => {
  const { id } = activity;
  const db = tablesOf<AssignmentsTables>(database);
  const ownersIn = (table: "submission_drafts" | "submission_draft_files") =>
    db
      .selectFrom(table)
      .select("owner_key")
      .where("assignment_id", "=", id)
      .where("owner_key", "in", ownerIds);
  const [texts, files, counted] = await Promise.all([
    ownersIn("submission_drafts").where("text", "<>", "").execute(),
    ownersIn("submission_draft_files").execute(),
    workThatCounts(db, { assignments: [id], studentIds: ownerIds }),
  ]);
  const drafting = new Set([...texts, ...files].map((row) => row.owner_key));
  const factsOfWork = await loadFactsOfWork(db, activity, [...counted.values()]);
  return ownerIds.map((ownerId) => {
    const work = counted.get(gradeKey(id, ownerId));
    return [ownerId, { ...(work && factsOfWork(work)), is_in_progress: drafting.has(ownerId) }];
  });
};

/** Call it after every change to the drafts, submissions or grades of these students or groups. */
export const recordWork = (tx: Database, assignmentId: string, ownerIds: Iterable<string>) =>
  recordFacts(tx, assignmentFacts, assignmentId, ownerIds);
