/** Submissions as papers, for deductions and the grading report. */

import type { Kysely } from "kysely";
import { tablesOf } from "#engines/store/port.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { countedHundredths } from "../deadlines/late-policy.ts";
import { afterChange, appliedIn, type DeductionChange } from "../deductions/deducted.ts";
import { gradedPapers } from "../deductions/papers.ts";
import { gradeChanged } from "../events.ts";
import { assignmentSubject } from "../subjects.ts";
import { recordWork } from "../submissions/facts.ts";
import type { AssignmentsTables, GradesTable } from "../tables.ts";
import { gradeFacts } from "./grade-facts.ts";
import { markAsChanged } from "./grade-work.ts";
import { addChange, type GradeContext, givenPoints, gradesOf } from "./grade-writer.ts";
import { fromHundredths } from "./points.ts";
import { nameView } from "./pseudonyms.ts";

type Db = Kysely<AssignmentsTables>;

export const submissionPapers = gradedPapers({
  kind: assignmentSubject.kind,
  hundredthsMax: async (_database, { activity, partId }) =>
    partId === "" ? activity.points_max_hundredths : null,

  async graded(database, { activity }) {
    const db = tablesOf<AssignmentsTables>(database);
    // One for each submission, because a row for each member would reveal the group.
    const grades = await db
      .selectFrom("grades")
      .innerJoin("submissions as work", (join) =>
        join.onRef("work.id", "=", "grades.submission_id").onRef("work.student_id", "=", "grades.student_id"),
      )
      .select(["work.id", "work.student_id", "raw_hundredths", "deductions", "graded_by", "released_at"])
      .where("grades.assignment_id", "=", activity.id)
      .orderBy("work.id")
      .execute();
    const provisional = await db
      .selectFrom("provisional_grades")
      .select(["submission_id", "grader_id as graderId", "points_hundredths as hundredths"])
      .where("assignment_id", "=", activity.id)
      .execute();
    const ofTwoGraders = Map.groupBy(provisional, (row) => row.submission_id);
    const names = await nameView(
      db,
      activity.id,
      grades.map((row) => row.student_id),
    );
    return grades.map((row) => ({
      id: row.id,
      label: names.nameOf(row.student_id),
      ...givenPoints(row),
      hundredthsMax: activity.points_max_hundredths,
      isReleased: row.released_at !== null,
      givenBy: ofTwoGraders.get(row.id) ?? [{ graderId: row.graded_by, hundredths: row.raw_hundredths }],
    }));
  },

  async deducted(database, { activity }) {
    const rowsOf = (table: "grades" | "provisional_grades") =>
      tablesOf<AssignmentsTables>(database)
        .selectFrom(table)
        .select(["submission_id as id", "deductions"])
        .where("assignment_id", "=", activity.id)
        .where("deductions", "is not", null)
        .orderBy("submission_id")
        .execute();
    return [...(await rowsOf("grades")), ...(await rowsOf("provisional_grades"))];
  },

  async update(step, id, change) {
    const tx = tablesOf<AssignmentsTables>(step.tx);
    const work = await tx.selectFrom("submissions").selectAll().where("id", "=", id).executeTakeFirst();
    // Its student may have been erased since.
    if (work === undefined) return;
    const context = { ...step, tx, by: change.by };
    const { points_max_hundredths: hundredthsMax } = await assignmentRow(tx, work.assignment_id);
    const studentIds: string[] = [];
    for (const grade of (await gradesOf(tx, id)).values())
      if (await updateGrade(context, grade, change, hundredthsMax)) studentIds.push(grade.student_id);
    const hasProvisional = await updateProvisionalGrades(tx, id, change, hundredthsMax);
    await recordWork(tx, work.assignment_id, studentIds);
    if (studentIds.length > 0 || hasProvisional) await markAsChanged(context, work);
  },
});

/** Returns whether it had to change. Its grader and its late deduction stay. */
async function updateGrade(
  context: GradeContext,
  grade: GradesTable,
  change: DeductionChange,
  hundredthsMax: number,
): Promise<boolean> {
  const after = afterChange(givenPoints(grade), change, hundredthsMax);
  const old = appliedIn(grade.deductions, change.deductionId);
  if (after === null || old === undefined) return false;
  const columns = {
    raw_hundredths: after.hundredths,
    points_hundredths: countedHundredths({ ...grade, raw_hundredths: after.hundredths }, grade.late_percent),
    deductions: after.deductions,
  };
  await context.tx
    .updateTable("grades")
    .set(columns)
    .where("submission_id", "=", grade.submission_id)
    .where("student_id", "=", grade.student_id)
    .execute();
  const [from, to] = [old, change.current].map((each) => -fromHundredths(each?.hundredths ?? 0));
  await addChange(context, {
    kind: "rubric",
    grade: { ...grade, ...columns },
    from: grade.points_hundredths,
    reason: `${change.current?.title ?? old.title}: ${from} → ${to}`,
  });
  if (grade.released_at !== null && columns.points_hundredths !== grade.points_hundredths)
    context.emit(gradeChanged, await gradeFacts(context.tx, grade));
  return true;
}

/** The same for the grades of two graders, which have no history. */
async function updateProvisionalGrades(
  tx: Db,
  submissionId: string,
  change: DeductionChange,
  hundredthsMax: number,
): Promise<boolean> {
  const rows = await tx
    .selectFrom("provisional_grades")
    .select(["place", "points_hundredths as hundredths", "deductions"])
    .where("submission_id", "=", submissionId)
    .execute();
  let isChanged = false;
  for (const row of rows) {
    const after = afterChange(row, change, hundredthsMax);
    if (after === null) continue;
    isChanged = true;
    await tx
      .updateTable("provisional_grades")
      .set({ points_hundredths: after.hundredths, deductions: after.deductions })
      .where("submission_id", "=", submissionId)
      .where("place", "=", row.place)
      .execute();
  }
  return isChanged;
}
