/** Changes or deletes a deduction. New grades get it as it is now, and a job updates the others. */
import { z } from "zod";
import type { GradeForecast } from "#kernel/contributions/grade-changes.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { CommandContext, PrepareContext } from "#kernel/declare/operation.ts";
import { gradesInForecast } from "#slices/activities/api.ts";
import { changedBy, type FoundRow, versionField } from "#slices/courses/api.ts";
import {
  appliedIn,
  appliedOf,
  changesDeduction,
  checkedDeduction,
  Deduction,
  type DeductionRow,
  deductionIdField,
  deductionOf,
  deductionPointsField,
  deductionRows,
  deductionsOf,
  deductionTitleField,
  dropDeduction,
  papersOf,
  partOf,
  toHundredths,
} from "#slices/grading/api.ts";
import { type AssignmentsTables, operation } from "../tables.ts";
import { deductionJob } from "./deduction-job.ts";

const SeenDeduction = z.strictObject({
  deductionId: deductionIdField,
  version: versionField("the deduction"),
  uses: z.int().min(0).default(0).meta({ description: "How many grades have it, from `previewDeduction`." }),
});

type Context = CommandContext<
  AssignmentsTables,
  z.output<typeof SeenDeduction>,
  GradeForecast | null,
  FoundRow<DeductionRow>
>;

const refusals = { stale_version: "conflict", stale_preview: "conflict" } as const;

/** What students will get if the deduction takes off these points. Null if no grade can change. */
async function forecastChange(
  { found: { row }, read, services }: PrepareContext<AssignmentsTables, unknown, FoundRow<DeductionRow>>,
  points: number,
): Promise<GradeForecast | null> {
  const hundredths = toHundredths(points);
  if (!row.is_used || hundredths === row.hundredths) return null;
  const part = await read((db) => partOf(db, row));
  const { papers } = await read((db) => papersOf(db, services.slices, part));
  return papers.forecast(read, part, { deductionId: row.id, current: { ...appliedOf(row), hundredths } });
}

/** Refuses unless the person saw a current preview of the change. Then queues the job that updates the grades. */
async function beginChange({ input, found: { row }, actor, tx, slices, now, enqueue }: Context) {
  await deductionRows.requireVersion(tx, row, input.version);
  const part = await partOf(tx, row);
  const { papers, hundredthsMax } = await papersOf(tx, slices, part);
  if (row.is_used) {
    const graded = await papers.graded({ database: tx, slices, now }, part, row.id);
    if (graded.filter(({ deductions }) => appliedIn(deductions, row.id)).length !== input.uses)
      throw new Refusal("stale_preview", "Check the preview of the grades that change, then try again.");
    const job = { deductionId: row.id, activityId: row.activity_id, partId: row.part_id };
    await enqueue(deductionJob, { ...job, by: changedBy(actor) }, { courseId: row.course_id });
  }
  return { part, hundredthsMax };
}

export const updateDeduction = operation({
  name: "assignments.updateDeduction",
  summary: "Changes a deduction, and every grade that has it.",
  kind: "command",
  leavesWorkAlone: true,
  input: z.strictObject({ ...SeenDeduction.shape, title: deductionTitleField, points: deductionPointsField }),
  output: Deduction,
  policy: changesDeduction,
  refusals,
  prepare: (context) => forecastChange(context, context.input.points),
  changesGrades: ({ found, facts }) => gradesInForecast(found.courseId, facts),
  async handle(context) {
    const { input, found, tx } = context;
    const { part, hundredthsMax } = await beginChange(context);
    const others = (await deductionsOf(tx, part)).filter(({ id }) => id !== found.row.id);
    const changes = checkedDeduction(input, { others, hundredthsMax });
    return deductionOf(await deductionRows.update(context, found.row, changes));
  },
});

export const deleteDeduction = operation({
  name: "assignments.deleteDeduction",
  summary: "Deletes a deduction, and gives its points back in every grade that has it.",
  kind: "command",
  leavesWorkAlone: true,
  input: SeenDeduction,
  output: z.object({ deductionId: z.string() }),
  policy: changesDeduction,
  refusals,
  prepare: (context) => forecastChange(context, 0),
  changesGrades: ({ found, facts }) => gradesInForecast(found.courseId, facts),
  async handle(context) {
    const { deductionId } = context.input;
    await beginChange(context);
    await dropDeduction(context.tx, deductionId);
    return { deductionId };
  },
});
