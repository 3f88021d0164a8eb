/** Which released grades a grader can change, and the event `grade.changed` that tells of it. */

import type { Looking, School } from "#contributions/subject.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import type { GradeScope } from "#kernel/contributions/grade-changes.ts";
import { on } from "#kernel/declare/event.ts";
import type { Step } from "#kernel/declare/step.ts";
import { type ActivityKind, loadIsOverridden } from "#slices/activities/api.ts";
import { scoresOfWork } from "#slices/grading/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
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

/** Everyone a submission counts for, which includes former members of its group. */
export const studentsOf = async (database: Database, work: SubmissionsTable) =>
  work.group_id === null ? [work.student_id] : countedFor(tablesOf(database), work);

/** The grades of those students. */
export async function gradesOfSubmission(database: Database, work: SubmissionsTable): Promise<GradeScope> {
  const studentIds = await studentsOf(database, work);
  return { courseId: work.course_id, activityIds: [work.assignment_id], studentIds };
}

/**
 * The grades that a grader may not expect to change. A new grade replaces one from the gradebook. A group's earlier attempt is often graded for a former member, but can come to
 * count for the others too. Other work only changes with a waiver, because points never move late days.
 */
export async function gradesMovedByGrading({
  input,
  found: { row },
  ...looking
}: Looking & {
  readonly input: { readonly waivesLateness: boolean; readonly attempt?: number | undefined };
  readonly found: { readonly row: SubmissionsTable };
}): Promise<GradeScope | null> {
  const { database } = looking;
  if (await loadIsOverridden(looking, row.assignment_id, await studentsOf(database, row)))
    return gradesOfSubmission(database, row);
  const isEarlierOfGroup = row.group_id !== null && (input.attempt ?? row.attempt) < row.attempt;
  // While names are hidden, asking the grader to confirm would reveal that there are other attempts.
  if (isEarlierOfGroup && !(await assignmentRow(tablesOf(database), row.assignment_id)).hides_names)
    return gradesOfSubmission(database, row);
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
