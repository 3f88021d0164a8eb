/** Scales the grades of an assignment whose maximum changes, so that each keeps its percentage. */

import { tablesOf } from "#engines/store/port.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { ActivityCommand } from "#slices/activities/api.ts";
import { changedBy, manages, nextVersion } from "#slices/courses/api.ts";
import { countedHundredths } from "../deadlines/late-policy.ts";
import { scaledPoints } from "../deductions/deducted.ts";
import { gradeChanged } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { addChange, givenPoints } from "../grading/grade-writer.ts";
import type { AssignmentsTable, AssignmentsTables } from "../tables.ts";

/** Each grade gets an entry in its history. Extra credit has no maximum, so it's never scaled. */
export async function scaleGrades(
  command: ActivityCommand,
  assignment: AssignmentsTable,
  hundredthsMax: number,
): Promise<void> {
  const { actor, now, newId, emit } = command;
  const { id, points_max_hundredths: earlierMax } = assignment;
  if (earlierMax === hundredthsMax || earlierMax === 0 || hundredthsMax === 0) return;
  if (!manages(command.found.access)) throw new Refusal("forbidden", "Only an instructor can scale grades.");
  const tx = tablesOf<AssignmentsTables>(command.tx);
  const by = changedBy(actor);
  const scaled = (hundredths: number) => Math.round((hundredths * hundredthsMax) / earlierMax);
  const reason = `Scaled from ${earlierMax / 100} to ${hundredthsMax / 100} points.`;
  for (const grade of await tx.selectFrom("grades").selectAll().where("assignment_id", "=", id).execute()) {
    const { hundredths, deductions } = scaledPoints(givenPoints(grade), scaled);
    const given = {
      raw_hundredths: hundredths,
      deductions,
      on_time_hundredths: grade.on_time_hundredths === null ? null : scaled(grade.on_time_hundredths),
    };
    const change = { ...given, points_hundredths: countedHundredths(given, grade.late_percent) };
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
      .set({ points_hundredths: hundredths, deductions })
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
