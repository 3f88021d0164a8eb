/** Scales the grades of an assignment whose maximum changes, so that each keeps its percentage. */

import { z } from "zod";
import { gradeKey } from "#contributions/grades.ts";
import type { Database } from "#engines/store/port.ts";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { isScalable } from "#shared/grade-totals/scaling.ts";
import type { ActivityCommand } from "#slices/activities/api.ts";
import { changedBy } from "#slices/courses/api.ts";
import {
  deduct,
  fromHundredths,
  type RubricRow,
  type ScoredAttempt,
  scaleDeductions,
  scaledParts,
  scaledScore,
  scoredAttempts,
  selectScores,
} from "#slices/grading/api.ts";
import { changeScores } from "../grading/change-scores.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";

export const scalesGradesField = z.boolean().default(true).meta({
  description:
    "If the maximum changes: whether grades keep their percentage. With false, they keep their points.",
});

/** Each grade gets an entry in its history. `rubric` is the one that brings the new maximum, if any. */
export async function scaleGrades(
  command: ActivityCommand,
  assignment: AssignmentsTable,
  hundredthsMax: number,
  rubric: RubricRow | null = null,
): Promise<void> {
  const { actor, now, newId, emit, slices } = command;
  const { id, points_max_hundredths: earlierMax } = assignment;
  const maxima = [earlierMax, hundredthsMax] as const;
  if (!isScalable(maxima)) return;
  const tx = tablesOf<AssignmentsTables>(command.tx);
  const scores = await selectScores(tx).where("activity_id", "=", id).execute();
  const by = changedBy(actor);

  const reason = `Scaled from ${earlierMax / 100} to ${hundredthsMax / 100} points.`;
  const changed = scores.map((score) => scaledScore(score, maxima, rubric));
  await changeScores({ tx, now, by, newId, emit, slices }, changed, { kind: "scaled", reason, maxima });
  const provisional = await tx
    .selectFrom("provisional_grades")
    .selectAll()
    .where("assignment_id", "=", id)
    .execute();
  for (const { submission_id, grader_id, points_hundredths, ...grade } of provisional) {
    const { start, applied, levels } = scaledParts({ ...grade, hundredths: points_hundredths }, maxima);
    const { hundredths, deductions } = deduct(start, applied);
    await tx
      .updateTable("provisional_grades")
      .set({ points_hundredths: hundredths, deductions, levels })
      .where("submission_id", "=", submission_id)
      .where("grader_id", "=", grader_id)
      .execute();
  }
  await scaleDeductions({ tx, by, now }, { activity: assignment, partId: "" }, maxima);
  // Graders who have a paper open must not save points out of the old maximum.
  await tx
    .updateTable("submissions")
    .set((each) => ({ version: each("version", "+", 1), updated_by: by, updated_at: now }))
    .where("assignment_id", "=", id)
    .execute();
}

/** Refuses a maximum below the points of an attempt that keeps them. */
export async function requireNoGradeAbove(
  database: Database,
  assignment: AssignmentsTable,
  hundredthsMax: number,
  keepsPoints: (attempt: ScoredAttempt) => boolean = () => true,
): Promise<void> {
  const scores = await selectScores(database).where("activity_id", "=", assignment.id).execute();
  const highest = [...Map.groupBy(scores, (each) => gradeKey(each.work_id, each.student_id)).values()]
    .flatMap((own) => scoredAttempts(own, assignment.points_max_hundredths))
    .filter(keepsPoints)
    .reduce((most, each) => Math.max(most, each.hundredths), 0);
  if (highest > hundredthsMax)
    throw new Refusal(
      "points_below_grade",
      `Someone already has ${fromHundredths(highest)} points for this assignment. Change that grade first.`,
    );
}
