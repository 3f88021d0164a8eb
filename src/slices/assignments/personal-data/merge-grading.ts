/** Merges the grades of two submissions that become one. All of them stay in the history, and the better one counts. */
import type { AccountMerge } from "#kernel/declare/person-life.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { GradeChangesTable } from "../grading/grading-tables.ts";
import type { AssignmentsTables, GradesTable, SubmissionsTable } from "../tables.ts";

type WorkStep = Step<AssignmentsTables>;

interface TwoWorks {
  readonly older: SubmissionsTable;
  /** All its attempts have moved to the older one. */
  readonly newer: SubmissionsTable;
  readonly merge: AccountMerge;
}

/** A grade that the student has seen wins, then the better one, then the newer submission's. */
export function gradeThatCounts<Grade extends Pick<GradesTable, "points_hundredths" | "released_at">>(
  older: Grade | undefined,
  newer: Grade | undefined,
): Grade | undefined {
  if (older === undefined || newer === undefined) return newer ?? older;
  if ((older.released_at === null) !== (newer.released_at === null))
    return older.released_at === null ? newer : older;
  return older.points_hundredths > newer.points_hundredths ? older : newer;
}

/** Moves grades and their history to the older submission. */
export async function mergeGrading(step: WorkStep, works: TwoWorks): Promise<void> {
  const { tx } = step;
  const { older, newer } = works;
  const attempts = await attemptsMoved(step, works);
  await mergeProvisionalGrades(step, works, attempts);
  const grades = await tx
    .selectFrom("grades")
    .selectAll()
    .where("submission_id", "in", [older.id, newer.id])
    .execute();
  const ofOlder = grades.find((grade) => grade.submission_id === older.id);
  const ofNewer = moved(
    grades.find((grade) => grade.submission_id === newer.id),
    attempts,
  );
  const counting = gradeThatCounts(ofOlder, ofNewer);
  for (const [was, now] of attempts)
    await tx
      .updateTable("grade_changes")
      .set({ submission_id: older.id, attempt: now })
      .where("submission_id", "=", newer.id)
      .where("attempt", "=", was)
      .execute();
  if (counting === undefined) return;
  const other = counting === ofOlder ? ofNewer : ofOlder;
  await tx.deleteFrom("grades").where("submission_id", "in", [older.id, newer.id]).execute();
  await tx
    .insertInto("grades")
    .values({ ...counting, submission_id: older.id, student_id: works.merge.into })
    .execute();
  if (other !== undefined)
    await note(step, works, {
      ...counting,
      from_hundredths: other.points_hundredths,
      reason: `Two accounts of this person were merged. This grade was kept. The other submission had ${other.points_hundredths / 100} points.`,
    });
}

/** Two graders' grades come from the newer submission if it has any. The older ones stay in the history. */
async function mergeProvisionalGrades(
  step: WorkStep,
  works: TwoWorks,
  attempts: ReadonlyMap<number, number>,
): Promise<void> {
  const { tx } = step;
  const { older, newer } = works;
  const provisionalGrades = await tx
    .selectFrom("provisional_grades")
    .selectAll()
    .where("submission_id", "in", [older.id, newer.id])
    .execute();
  for (const provisional of provisionalGrades.filter(({ submission_id }) => submission_id === newer.id)) {
    const replaced = provisionalGrades.find(
      ({ submission_id, place }) => submission_id === older.id && place === provisional.place,
    );
    if (replaced !== undefined) {
      await tx
        .deleteFrom("provisional_grades")
        .where("submission_id", "=", older.id)
        .where("place", "=", provisional.place)
        .execute();
      await note(step, works, {
        ...replaced,
        from_hundredths: null,
        raw_hundredths: null,
        late_percent: 0,
        reason: `Two accounts of this person were merged. This is the ${provisional.place === "first" ? "first" : "second"} grader's grade for the older submission.`,
      });
    }
    await tx
      .updateTable("provisional_grades")
      .set({ submission_id: older.id, attempt: attempts.get(provisional.attempt) ?? provisional.attempt })
      .where("submission_id", "=", newer.id)
      .where("place", "=", provisional.place)
      .execute();
  }
}

type Noted = Pick<
  GradeChangesTable,
  | "attempt"
  | "from_hundredths"
  | "late_percent"
  | "levels"
  | "deductions"
  | "rubric_version"
  | "feedback"
  | "reason"
> & { readonly points_hundredths: number; readonly raw_hundredths: number | null };

async function note(
  { tx, now, newId }: WorkStep,
  { older, merge }: TwoWorks,
  { points_hundredths, raw_hundredths, ...noted }: Noted,
): Promise<void> {
  const { attempt, from_hundredths, late_percent, levels, deductions, rubric_version, feedback, reason } =
    noted;
  await tx
    .insertInto("grade_changes")
    .values({
      id: newId(),
      submission_id: older.id,
      student_id: merge.into,
      assignment_id: older.assignment_id,
      course_id: older.course_id,
      kind: "graded",
      attempt,
      from_hundredths,
      to_hundredths: points_hundredths,
      raw_hundredths: raw_hundredths ?? points_hundredths,
      late_percent,
      levels,
      deductions,
      rubric_version,
      feedback,
      reason,
      changed_by: merge.by,
      changed_at: now,
    })
    .execute();
}

/** The new numbers of the newer submission's attempts, by the old ones. */
async function attemptsMoved(
  { tx }: WorkStep,
  { older, newer }: TwoWorks,
): Promise<ReadonlyMap<number, number>> {
  const rows = await tx
    .selectFrom("moved_attempts")
    .select(["attempt", "to_attempt"])
    .where("submission_id", "=", newer.id)
    .where("to_submission_id", "=", older.id)
    .execute();
  return new Map(rows.map(({ attempt, to_attempt }) => [attempt, to_attempt]));
}

function moved(
  grade: GradesTable | undefined,
  attempts: ReadonlyMap<number, number>,
): GradesTable | undefined {
  return grade === undefined
    ? undefined
    : { ...grade, attempt: attempts.get(grade.attempt) ?? grade.attempt };
}
