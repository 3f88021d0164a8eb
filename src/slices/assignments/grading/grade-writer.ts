/** Writes grades: one row for everyone the submission counts for, with the late deduction and the history. */

import type { Kysely } from "kysely";
import { present } from "#base/assert.ts";
import type { JsonObject } from "#base/json.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import type { EventType } from "#kernel/declare/event.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import { datesOfWork } from "../deadlines/extensions.ts";
import { countedHundredths, latePolicyOf, reductionPercent } from "../deadlines/late-policy.ts";
import { earnedOnTime } from "../deadlines/revisions.ts";
import { type DeductedPoints, deduct } from "../deductions/deducted.ts";
import { applyDeductions } from "../deductions/deductions.ts";
import { gradeChanged, submissionGraded } from "../events.ts";
import { type Choice, pointsOfChoices } from "../rubrics/rubric.ts";
import { refuseWhileApplying, rubricsInForce } from "../rubrics/rubrics.ts";
import { recordWork } from "../submissions/facts.ts";
import { grade } from "../submissions/submission.ts";
import { countedMembers } from "../submissions/take-part.ts";
import type { AssignmentsTable, AssignmentsTables, GradesTable, SubmissionsTable } from "../tables.ts";
import { gradeFacts } from "./grade-facts.ts";
import type { GradeChangesTable } from "./grading-tables.ts";
import { toHundredths } from "./points.ts";
import type { NameView } from "./pseudonyms.ts";

type Db = Kysely<AssignmentsTables>;

/** The grade as the grader gives it. */
export interface GivenGrade extends DeductedPoints {
  readonly levels: readonly Choice[] | null;
  readonly rubricVersion: number | null;
  readonly feedback: string;
}

/** What it takes to write grades: the context of a command or of a background step. */
export interface GradeContext {
  readonly tx: Db;
  readonly now: number;
  readonly by: string;
  readonly newId: () => string;
  readonly emit: <Data extends JsonObject>(type: EventType<Data>, data: Data) => void;
}

/** What the grader gave, before the late deduction. */
export function givenPoints(row: Pick<GradesTable, "raw_hundredths" | "deductions">): DeductedPoints {
  return { hundredths: row.raw_hundredths, deductions: row.deductions };
}

/** Gets the points from points or levels, less the deductions. Deductions alone are taken off the maximum. */
export async function givenGrade(
  tx: Db,
  assignment: AssignmentsTable,
  input: {
    readonly points?: number | undefined;
    readonly levels?: readonly Choice[] | undefined;
    readonly deductionIds: readonly string[];
    readonly feedback: string;
    readonly submissionId: string;
    readonly replacesLevels: boolean;
  },
): Promise<GivenGrade> {
  const rubrics = await rubricsInForce(tx, assignment.id);
  refuseWhileApplying(rubrics);
  const { feedback, levels, points } = input;
  const applied = await applyDeductions(tx, { activity: assignment, partId: "" }, input.deductionIds);
  if (levels === undefined ? points === undefined && applied.length === 0 : points !== undefined)
    throw invalidField("points", "Send either points, or a level for each criterion of the rubric.");
  if (levels === undefined) {
    if (!input.replacesLevels) await requireNoLevels(tx, input.submissionId);
    const max = assignment.points_max_hundredths;
    const start = points === undefined ? max : requireWithin(toHundredths(points), max);
    return { ...deduct(start, applied), levels: null, rubricVersion: null, feedback };
  }
  const { current } = rubrics;
  if (current === null || current.criteria.length === 0)
    throw invalidField("levels", "This assignment has no rubric. Send points.");
  return {
    ...deduct(pointsOfChoices(current.criteria, levels), applied),
    levels,
    rubricVersion: current.row.version,
    feedback,
  };
}

/** Points alone would delete the levels and comments that someone gave and the student may have seen. */
async function requireNoLevels(tx: Db, submissionId: string): Promise<void> {
  const chosen = await tx
    .selectFrom("grades")
    .select("submission_id")
    .where("submission_id", "=", submissionId)
    .where("levels", "is not", null)
    .limit(1)
    .executeTakeFirst();
  if (chosen !== undefined)
    throw new Refusal(
      "graded_by_rubric",
      "This submission was graded with the rubric. Send a level for each criterion, or set replacesLevels to replace the levels with points.",
    );
}

/** Refuses more points than the assignment has. */
function requireWithin(hundredths: number, hundredthsMax: number): number {
  const fresh = { attempt: 1, withdrawn: false, version: 1, grade: null };
  return present(grade(fresh, { hundredths, hundredthsMax }).grade, "it was just given").hundredths;
}

/** The late deduction by today's policy and dates, and the due date it is based on. */
export async function latenessOf(
  db: Db,
  assignment: AssignmentsTable,
  work: SubmissionsTable,
): Promise<{ readonly percent: number; readonly dueAt: number | null }> {
  const policy = latePolicyOf(assignment);
  if (policy.kind === "none") return { percent: 0, dueAt: null };
  const attempt = await db
    .selectFrom("submission_attempts")
    .select("received_at")
    .where("submission_id", "=", work.id)
    .where("attempt", "=", work.attempt)
    .executeTakeFirstOrThrow();
  const { dueAt } = await datesOfWork(db, assignment, work);
  const timeZone = await courseTimeZone(db, assignment.course_id);
  return { percent: reductionPercent(policy, { dueAt, receivedAt: attempt.received_at, timeZone }), dueAt };
}

/** Refuses a withdrawn submission, and a grade meant for another student. */
export function requireGradable(
  work: SubmissionsTable,
  { studentId, names }: { readonly studentId: string | undefined; readonly names: NameView },
): void {
  if (studentId !== undefined && studentId !== names.idOf(work.student_id))
    throw invalidField("studentId", "This submission belongs to another student. Nothing was graded.");
  if (work.withdrawn_at !== null)
    throw new Refusal(
      "withdrawn",
      "This submission was withdrawn. You can grade it once the student submits again.",
      {
        kind: "failed_precondition",
      },
    );
}

/** The adjustments by the real ids of the members. */
export async function adjustedBy(
  db: Db,
  work: SubmissionsTable,
  given: readonly { readonly studentId: string; readonly points: number }[],
  { names, hundredthsMax }: { readonly names: NameView; readonly hundredthsMax: number },
): Promise<ReadonlyMap<string, number>> {
  if (given.length === 0) return new Map();
  if (names.hidesNames)
    throw invalidField(
      "adjustments",
      "You can give members different points once names are shown. Until then, you don't see who is in the group.",
    );
  const members = new Set(await countedMembers(db, work));
  return new Map(
    given.map(({ studentId, points }, at) => {
      if (!members.has(studentId))
        throw invalidField(`adjustments.${at}.studentId`, "This submission doesn't count for this person.");
      return [studentId, requireWithin(toHundredths(points), hundredthsMax)];
    }),
  );
}

export interface PlannedGrade {
  readonly assignment: AssignmentsTable;
  readonly work: SubmissionsTable;
  readonly grade: GivenGrade;
  readonly kind: "graded" | "agreed";
  readonly reason: string;
  readonly waivesLateness: boolean;
  /** Points of group members that differ from the group's, by the student's id. */
  readonly adjusted: ReadonlyMap<string, number>;
}

/** Writes the grade of everyone the submission counts for, with its history. */
export async function putGrades(context: GradeContext, planned: PlannedGrade): Promise<void> {
  const { tx, now, by, emit } = context;
  const { assignment, work, grade } = planned;
  const members = [...new Set([...(await countedMembers(tx, work)), work.student_id])];
  const late = await latenessOf(tx, assignment, work);
  const percent = planned.waivesLateness ? 0 : late.percent;
  const before = await gradesOf(tx, work.id);
  // Waiving treats the revision as if it were on time, so the grader's points count even if they're lower.
  const onTime = planned.waivesLateness ? undefined : await earnedOnTime(tx, assignment, work);
  for (const studentId of members) {
    const raw = planned.adjusted.get(studentId) ?? grade.hundredths;
    const earlier = before.get(studentId);
    const given = { raw_hundredths: raw, on_time_hundredths: onTime?.get(studentId) ?? null };
    const row = {
      attempt: work.attempt,
      points_hundredths: countedHundredths(given, percent),
      ...given,
      late_percent: percent,
      late_due_at: percent === 0 ? null : late.dueAt,
      late_waived: planned.waivesLateness,
      levels: grade.levels,
      // A member's own points are what is left after the deductions.
      deductions:
        raw === grade.hundredths
          ? grade.deductions
          : grade.deductions && { ...grade.deductions, excessHundredths: 0 },
      rubric_version: grade.rubricVersion,
      feedback: grade.feedback,
      graded_by: by,
      graded_at: now,
    };
    await tx
      .insertInto("grades")
      .values({
        submission_id: work.id,
        student_id: studentId,
        course_id: work.course_id,
        assignment_id: work.assignment_id,
        released_at: null,
        release_id: null,
        ...row,
      })
      .onConflict((conflict) => conflict.columns(["submission_id", "student_id"]).doUpdateSet(row))
      .execute();
    await addChange(context, {
      kind: planned.kind,
      grade: { ...work, ...row, submission_id: work.id, student_id: studentId },
      from: earlier?.points_hundredths ?? null,
      reason: planned.reason,
    });
    emit(submissionGraded, {
      assignmentId: work.assignment_id,
      courseId: work.course_id,
      submissionId: work.id,
      studentId,
      attempt: work.attempt,
    });
    if (earlier !== undefined && earlier.released_at !== null)
      emit(gradeChanged, await gradeFacts(tx, earlier));
  }
  await recordWork(tx, work.assignment_id, members);
}

/** Changes only the feedback, so that late deductions and each member's points stay as they are. */
export async function putFeedback(
  context: GradeContext,
  work: SubmissionsTable,
  feedback: string,
): Promise<void> {
  const grades = await context.tx
    .updateTable("grades")
    .set({ feedback })
    .where("submission_id", "=", work.id)
    .where("attempt", "=", work.attempt)
    .returningAll()
    .execute();
  for (const grade of grades) {
    await addChange(context, { kind: "graded", grade, from: grade.points_hundredths, reason: "" });
    if (grade.released_at !== null) context.emit(gradeChanged, await gradeFacts(context.tx, grade));
  }
}

/** Adds an entry to the history of a grade. */
export async function addChange(
  { tx, now, by, newId }: Omit<GradeContext, "emit">,
  change: {
    readonly kind: GradeChangesTable["kind"];
    readonly grade: Pick<
      GradesTable,
      | "submission_id"
      | "student_id"
      | "assignment_id"
      | "course_id"
      | "attempt"
      | "points_hundredths"
      | "raw_hundredths"
      | "late_percent"
      | "levels"
      | "deductions"
      | "rubric_version"
      | "feedback"
    >;
    readonly from: number | null;
    readonly reason: string;
  },
): Promise<void> {
  const { grade: given } = change;
  await tx
    .insertInto("grade_changes")
    .values({
      id: newId(),
      submission_id: given.submission_id,
      student_id: given.student_id,
      assignment_id: given.assignment_id,
      course_id: given.course_id,
      kind: change.kind,
      attempt: given.attempt,
      from_hundredths: change.from,
      to_hundredths: given.points_hundredths,
      raw_hundredths: given.raw_hundredths,
      late_percent: given.late_percent,
      levels: given.levels,
      deductions: given.deductions,
      rubric_version: given.rubric_version,
      feedback: given.feedback,
      reason: change.reason,
      changed_by: by,
      changed_at: now,
    })
    .execute();
}

/** The grades of a submission by student, also those for earlier attempts. */
export async function gradesOf(tx: Db, submissionId: string): Promise<ReadonlyMap<string, GradesTable>> {
  const rows = await tx.selectFrom("grades").selectAll().where("submission_id", "=", submissionId).execute();
  return new Map(rows.map((row) => [row.student_id, row]));
}
