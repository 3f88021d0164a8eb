/** Scales the grades of an assignment whose maximum changes, so that each keeps its percentage. */

import { z } from "zod";
import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ActivityCommand } from "#slices/activities/api.ts";
import { changedBy, manages, nextVersion } from "#slices/courses/api.ts";
import { countedHundredths } from "../deadlines/late-policy.ts";
import { scaledPoints } from "../deductions/deducted.ts";
import { gradeChanged } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { addChange, givenPoints } from "../grading/grade-writer.ts";
import { fromHundredths, toHundredths } from "../grading/points.ts";
import type { AssignmentsTable, AssignmentsTables, GradesTable } from "../tables.ts";

export const scalesGradesField = z.boolean().optional().meta({
  description:
    "If the maximum changes: whether grades keep their percentage instead of their points. Only for instructors.",
});

type Scale = (hundredths: number) => number;

/** Converts points to a new maximum. Null if there is nothing to scale. Extra credit has no maximum. */
export function scaleBetween(earlierMax: number, hundredthsMax: number): Scale | null {
  if (earlierMax === hundredthsMax || earlierMax === 0 || hundredthsMax === 0) return null;
  return (hundredths) => Math.round((hundredths * hundredthsMax) / earlierMax);
}

/** Levels get their points from the rubric, so only points between them are scaled. */
function scaledLevels(levels: GradesTable["levels"], scaled: Scale): GradesTable["levels"] {
  return (
    levels?.map((choice) =>
      choice.points === undefined
        ? choice
        : { ...choice, points: fromHundredths(scaled(toHundredths(choice.points))) },
    ) ?? null
  );
}

/** The columns of a grade that change with the maximum. */
export function scaledGrade(grade: GradesTable, scaled: Scale) {
  const { hundredths, deductions } = scaledPoints(givenPoints(grade), scaled);
  const given = {
    raw_hundredths: hundredths,
    deductions,
    levels: scaledLevels(grade.levels, scaled),
    on_time_hundredths: grade.on_time_hundredths === null ? null : scaled(grade.on_time_hundredths),
  };
  return { ...given, points_hundredths: countedHundredths(given, grade.late_percent) };
}

/** Each grade gets an entry in its history. */
export async function scaleGrades(
  command: ActivityCommand,
  assignment: AssignmentsTable,
  hundredthsMax: number,
): Promise<void> {
  const { actor, now, newId, emit } = command;
  const { id, points_max_hundredths: earlierMax } = assignment;
  const scaled = scaleBetween(earlierMax, hundredthsMax);
  if (scaled === null) return;
  if (!manages(command.found.access)) throw new Refusal("forbidden", "Only an instructor can scale grades.");
  const tx = tablesOf<AssignmentsTables>(command.tx);
  const by = changedBy(actor);

  const reason = `Scaled from ${earlierMax / 100} to ${hundredthsMax / 100} points.`;
  for (const grade of await tx.selectFrom("grades").selectAll().where("assignment_id", "=", id).execute()) {
    const change = scaledGrade(grade, scaled);
    await tx
      .updateTable("grades")
      .set(change)
      .where("submission_id", "=", grade.submission_id)
      .where("student_id", "=", grade.student_id)
      .execute();
    await addChange(
      { tx, now, by, newId },
      { kind: "scaled", grade: { ...grade, ...change }, from: grade.points_hundredths, reason },
    );
    if (grade.released_at !== null) emit(gradeChanged, await gradeFacts(tx, grade));
  }
  const provisional = await tx
    .selectFrom("provisional_grades")
    .selectAll()
    .where("assignment_id", "=", id)
    .execute();
  for (const { submission_id, grader_id, points_hundredths, ...grade } of provisional) {
    const { hundredths, deductions } = scaledPoints(
      { hundredths: points_hundredths, deductions: grade.deductions },
      scaled,
    );
    await tx
      .updateTable("provisional_grades")
      .set({ points_hundredths: hundredths, deductions, levels: scaledLevels(grade.levels, scaled) })
      .where("submission_id", "=", submission_id)
      .where("grader_id", "=", grader_id)
      .execute();
  }
  for (const row of await tx.selectFrom("deductions").selectAll().where("activity_id", "=", id).execute())
    await tx
      .updateTable("deductions")
      .set({ hundredths: scaled(row.hundredths), ...nextVersion(row, by, now) })
      .where("id", "=", row.id)
      .execute();
  // Graders who have a paper open must not save points out of the old maximum.
  await tx
    .updateTable("submissions")
    .set((each) => ({ version: each("version", "+", 1), updated_by: by, updated_at: now }))
    .where("assignment_id", "=", id)
    .execute();
}
