/** The list of deductions that the graders of an assignment or question share. */

import { z } from "zod";
import { present } from "#base/assert.ts";
import { cleanLine } from "#base/folding.ts";
import { type Database, tablesOf } from "#engines/store/port.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { allow, denyForbidden, denyNotFound } from "#kernel/declare/policy.ts";
import { fromHundredths, hasTwoDecimals, toHundredths } from "#shared/grade-totals/points.ts";
import { type Maxima, scaleExactly } from "#shared/grade-totals/scaling.ts";
import { activitiesByIds } from "#slices/activities/api.ts";
import { courseRow, idField, manages, nextVersion, teaches } from "#slices/courses/api.ts";
import type { DeductionRow, GradingTables } from "../tables.ts";
import { type Applied, AppliedDeduction } from "./deducted.ts";
import type { GradedPart } from "./papers.ts";

/** Deductions per assignment or question. */
export const deductionsMax = 60;

/** The fields that name an assignment or question. */
export const partFields = {
  activityId: idField("the assignment or quiz"),
  partId: idField("the question, for a quiz").optional(),
} as const;

export const deductionIdField = idField("the deduction");
export const deductionTitleField = lineField(200, "What is wrong, such as “sign error”. Students see it.");
export const deductionPointsField = z
  .number()
  .min(0)
  .max(10_000)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: "The points to take off. 0 for a remark that costs nothing." });

/** For the operations that give a grade. */
export const deductionIdsField = z.array(deductionIdField).max(deductionsMax).default([]).meta({
  description: "Deductions to take off the points or levels. Without either, they're taken off the maximum.",
});

export const Deduction = AppliedDeduction.extend({
  position: z.int().meta({ description: "From 0. It never changes, so that its key stays the same." }),
  isUsed: z
    .boolean()
    .meta({ description: "Whether it was ever applied. Then only instructors can change it." }),
  version: z.int(),
}).meta({ id: "Deduction" });

/** A deduction for the API. */
export function deductionOf(row: DeductionRow): z.output<typeof Deduction> {
  const { id: deductionId, title, position, is_used: isUsed, version } = row;
  return { deductionId, title, points: fromHundredths(row.hundredths), position, isUsed, version };
}

/** A deduction as a grade keeps it. */
export function appliedOf({ id: deductionId, title, hundredths, exact_share }: DeductionRow): Applied {
  return { deductionId, title, hundredths, ...(exact_share !== null && { exactShare: exact_share }) };
}

/** For students, deductions only exist in their own grades. */
export const deductionRows = courseRow<GradingTables>()({
  table: "part_deductions",
  noun: "deduction",
  idField: "deductionId",
  isThere: async (database, row) => (await activitiesByIds(database, [row.activity_id])).length > 0,
});

/** Any grader can change a deduction until it's used. After that it affects existing grades, so only instructors can. */
export const changesDeduction = deductionRows.policy(
  "manages the deduction's course, or teaches it while the deduction is unused",
  ({ row, access }) => {
    if (!teaches(access)) return denyNotFound("deduction");
    return manages(access) || !row.is_used
      ? allow
      : denyForbidden("This deduction is in use, so only an instructor can change it.");
  },
);

/** Instructors and admins. */
export const managesDeduction = deductionRows.policy("manages the deduction's course", ({ access }) => {
  if (!teaches(access)) return denyNotFound("deduction");
  return manages(access) ? allow : denyForbidden("Only instructors of the course can do this.");
});

/** The assignment or question that a deduction belongs to. */
export async function partOf(database: Database, row: DeductionRow): Promise<GradedPart> {
  const [activity] = await activitiesByIds(database, [row.activity_id]);
  return { activity: present(activity, "the policy has found it"), partId: row.part_id };
}

/** The deductions of an assignment or question, by position. */
export function deductionsOf(database: Database, { activity, partId }: GradedPart): Promise<DeductionRow[]> {
  return tablesOf<GradingTables>(database)
    .selectFrom("part_deductions")
    .selectAll()
    .where("activity_id", "=", activity.id)
    .where("part_id", "=", partId)
    .orderBy("position")
    .execute();
}

/** The columns for what a grader typed. Refuses more than a paper can get, and a title that `others` have. */
export function checkedDeduction(
  given: { readonly title: string; readonly points: number },
  { others, hundredthsMax }: { readonly others: readonly DeductionRow[]; readonly hundredthsMax: number },
): Pick<DeductionRow, "title" | "hundredths"> {
  const title = cleanLine(given.title);
  const hundredths = toHundredths(given.points);
  if (hundredths > hundredthsMax)
    throw invalidField("points", `Enter ${fromHundredths(hundredthsMax)} or less.`);
  if (others.some((other) => other.title.toLowerCase() === title.toLowerCase()))
    throw invalidField("title", `There is already a deduction named “${title}”.`);
  return { title, hundredths };
}

/** The deductions that a grader chose, which are in use from now on. Refuses any that aren't in the part's list. */
export async function applyDeductions(
  database: Database,
  part: GradedPart,
  deductionIds: readonly string[],
): Promise<Applied[]> {
  if (deductionIds.length === 0) return [];
  const tx = tablesOf<GradingTables>(database);
  const chosen = (await deductionsOf(tx, part)).filter(({ id }) => deductionIds.includes(id));
  if (chosen.length < new Set(deductionIds).size)
    throw invalidField("deductionIds", "One of these deductions isn't in the list anymore. Check the grade.");
  const unused = chosen.flatMap((row) => (row.is_used ? [] : row.id));
  if (unused.length > 0)
    await tx.updateTable("part_deductions").set({ is_used: true }).where("id", "in", unused).execute();
  return chosen.map(appliedOf);
}

/** The deduction with this id, unless it was deleted. */
export function deductionById(database: Database, id: string): Promise<DeductionRow | undefined> {
  return tablesOf<GradingTables>(database)
    .selectFrom("part_deductions")
    .selectAll()
    .where("id", "=", id)
    .executeTakeFirst();
}

export async function insertDeduction(tx: Database, row: DeductionRow): Promise<void> {
  await tablesOf<GradingTables>(tx).insertInto("part_deductions").values(row).execute();
}

/** Removes a deduction from the list. The caller must start a job to update the grades that have it. */
export async function dropDeduction(tx: Database, id: string): Promise<void> {
  await tablesOf<GradingTables>(tx).deleteFrom("part_deductions").where("id", "=", id).execute();
}

/** Scales the list of a part whose maximum changes, so that later grades lose the same share as earlier ones. */
export async function scaleDeductions(
  { tx, by, now }: { readonly tx: Database; readonly by: string; readonly now: number },
  part: GradedPart,
  maxima: Maxima,
): Promise<void> {
  for (const row of await deductionsOf(tx, part)) {
    const { hundredths, share } = scaleExactly(row.hundredths, maxima, row.exact_share);
    await tablesOf<GradingTables>(tx)
      .updateTable("part_deductions")
      .set({ hundredths, exact_share: share, ...nextVersion(row, by, now) })
      .where("id", "=", row.id)
      .execute();
  }
}
