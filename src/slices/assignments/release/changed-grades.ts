/** Which released grades a grader can change, and the event `grade.changed` that tells of it. */

import type { School } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { on } from "#kernel/declare/event.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ActivityKind } from "#slices/activities/api.ts";
import { scoresOfWork } from "#slices/grading/api.ts";
import { gradeChanged } from "../events.ts";
import { loadCountedGrades } from "../grading/counted-grades.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { countedFor } from "../submissions/take-part.ts";
import type { AssignmentsTables, GradesTable, SubmissionsTable } from "../tables.ts";

export const changedGrades: NonNullable<ActivityKind["changedGrades"]> = {
  when: on([gradeChanged], (facts) =>
    facts.hasSamePoints ? null : { ...facts, activityId: facts.assignmentId },
  ),
  async announce({ database, emit }, { id: assignmentId, course_id: courseId, hides_names }, studentIds) {
    const released = await tablesOf<AssignmentsTables>(database)
      .selectFrom("grades")
      .select(["student_id", "submission_id"])
      .where("assignment_id", "=", assignmentId)
      .where("released_at", "is not", null)
      .orderBy("released_at")
      .execute();
    const submissions = new Map(
      released
        .filter((row) => studentIds.has(row.student_id))
        .map((row) => [row.student_id, row.submission_id]),
    );
    for (const [studentId, submissionId] of submissions)
      emit(gradeChanged, { assignmentId, courseId, submissionId, studentId, hidesNames: hides_names });
    return submissions.keys();
  },
};

/** The grades of everyone a submission counts for, which includes former members of its group. */
export async function gradesOfSubmission(database: Database, work: SubmissionsTable): Promise<GradeScope> {
  const studentIds = work.group_id === null ? [work.student_id] : await countedFor(tablesOf(database), work);
  return { courseId: work.course_id, activityIds: [work.assignment_id], studentIds };
}

/** Points never move late days, so grading only changes other work if it gives or removes a waiver. */
export async function gradesMovedByWaiver({
  database,
  input,
  found: { row },
}: {
  readonly database: Database;
  readonly input: { readonly waivesLateness: boolean };
  readonly found: { readonly row: SubmissionsTable };
}): Promise<GradeScope | null> {
  const hasWaiver =
    input.waivesLateness || (await scoresOfWork(database, [row.id])).some((score) => score.waives_lateness);
  return hasWaiver ? { ...(await gradesOfSubmission(database, row)), onlyOtherWork: true } : null;
}

/**
 * Call it before the scores of `grades` change. Once the new facts are recorded, call what it returns with the students whose scores did
 * change. Each released grade then gets an event, which says whether its points stayed the same.
 */
export async function watchReleasedGrades(
  { tx, now, slices, emit }: Pick<Step<AssignmentsTables>, "tx" | "now" | "emit"> & Pick<School, "slices">,
  grades: readonly GradesTable[],
) {
  const released = grades.filter((grade) => grade.released_at !== null);
  if (released.length === 0) return async () => {};
  const load = () => loadCountedGrades({ database: tx, slices, now }, released, "own");
  const before = await load();
  return async (changedIds: ReadonlySet<string>) => {
    const after = await load();
    for (const grade of released.filter((each) => changedIds.has(each.student_id))) {
      const hasSamePoints = before(grade).hundredths === after(grade).hundredths;
      emit(gradeChanged, { ...(await gradeFacts(tx, grade)), ...(hasSamePoints && { hasSamePoints }) });
    }
  };
}
