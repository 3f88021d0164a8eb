import { z } from "zod";
import { jobFor } from "#kernel/declare/job.ts";
import { changedBy, versionField } from "#slices/courses/api.ts";
import { assignmentRow } from "../assignment/assignments.ts";
import { gradeChanged } from "../events.ts";
import { gradeFacts } from "../grading/grade-facts.ts";
import { addChange, type GradeContext } from "../grading/grade-writer.ts";
import { assignmentRows, isStaffOfAssignment } from "../policy.ts";
import { refuseWhileApplying, rubricsInForce } from "../rubrics/rubrics.ts";
import { assignmentIdField } from "../schema.ts";
import { recordWork } from "../submissions/facts.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { outdatedDeductions } from "./late-deductions.ts";

/** Grades per step. Each takes three rows and an event. */
const stepMax = 100;

type Input = { readonly assignmentId: string; readonly by: string };

/**
 * Recalculates what is left after the command. It can safely run twice, because recalculated grades are no longer
 * outdated.
 */
export const lateDeductionsJob = jobFor<AssignmentsTables>()<Input, { changed: number }>({
  name: "assignments.recalculateLateDeductions",
  title: "Recalculate late deductions",
  inputSchema: z.object({ assignmentId: z.string(), by: z.string() }),
  async run({ input, write, signal, progress }) {
    for (let changed = 0; ; ) {
      signal.throwIfAborted();
      const step = await write((context) => recalculate({ ...context, by: input.by }, input.assignmentId));
      changed += step.changed;
      if (step.remaining === 0) return { changed };
      const total = changed + step.remaining;
      progress(changed / total, `${changed} of ${total} grades`);
    }
  },
});

/**
 * Recalculates the late deduction of each grade in the preview. The first ones immediately, the rest in the background.
 */
export const recalculateLateDeductions = operation({
  name: "assignments.recalculateLateDeductions",
  summary: "Recalculates late deductions after the dates or the late policy changed.",
  kind: "command",
  input: z.strictObject({ assignmentId: assignmentIdField, version: versionField("the assignment") }),
  output: z
    .object({
      assignmentId: z.string(),
      changed: z.int().meta({ description: "The number of grades changed so far." }),
      remaining: z
        .int()
        .meta({ description: "The number of grades that will be updated in the background." }),
    })
    .meta({ id: "RecalculatedLateDeductions" }),
  policy: isStaffOfAssignment,
  refusals: { stale_version: "conflict", rubric_changing: "conflict" },
  async handle({
    input: { assignmentId, version },
    found: { row: assignment },
    actor,
    tx,
    now,
    newId,
    emit,
    enqueue,
  }) {
    await assignmentRows.requireVersion(tx, assignment, version);
    refuseWhileApplying(await rubricsInForce(tx, assignmentId));
    const by = changedBy(actor);
    const step = await recalculate({ tx, now, newId, emit, by }, assignmentId);
    if (step.remaining > 0)
      await enqueue(lateDeductionsJob, { assignmentId, by }, { courseId: assignment.course_id });
    return { assignmentId, ...step };
  },
});

async function recalculate(
  context: GradeContext,
  assignmentId: string,
): Promise<{ readonly changed: number; readonly remaining: number }> {
  const { tx, now, by, emit } = context;
  const outdated = await outdatedDeductions(tx, await assignmentRow(tx, assignmentId));
  const step = outdated.slice(0, stepMax);
  for (const { grade, percent, dueAt, hundredths } of step) {
    const change = {
      points_hundredths: hundredths,
      raw_hundredths: grade.raw_hundredths,
      late_percent: percent,
      late_due_at: percent === 0 ? null : dueAt,
    };
    await tx
      .updateTable("grades")
      .set(change)
      .where("submission_id", "=", grade.submission_id)
      .where("student_id", "=", grade.student_id)
      .execute();
    const reason = "The due date or the late policy was changed.";
    await addChange(context, {
      kind: "lateness",
      grade: { ...grade, ...change },
      from: grade.points_hundredths,
      reason,
    });
    if (grade.released_at !== null) emit(gradeChanged, await gradeFacts(tx, grade));
  }
  await recordWork(
    tx,
    assignmentId,
    step.map(({ grade }) => grade.student_id),
  );
  // Graders who have the old grade open notice that it has changed.
  const touched = [...new Set(step.map(({ grade }) => grade.submission_id))];
  if (touched.length > 0)
    await tx
      .updateTable("submissions")
      .set((each) => ({ version: each("version", "+", 1), updated_by: by, updated_at: now }))
      .where("id", "in", touched)
      .execute();
  return { changed: step.length, remaining: outdated.length - step.length };
}
