/** What submitting now costs a student. They see it first, and nothing is submitted that costs more than they have seen. */

import { z } from "zod";
import { zonedAt } from "#base/time-zone.ts";
import type { Asking } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { deductionForDays, type Work } from "#shared/grade-totals/work-grade.ts";
import { changedBy, courseTimeZone, isCatchingUp, loadOwed } from "#slices/courses/api.ts";
import { latePointsField, shownDeduction } from "../activity/late-settings.ts";
import type { ActivityRow, Facts } from "../tables.ts";
import { coursesWithLateDays } from "./late-days.ts";
import { latePolicyOf, passedInTrash, startedDaysLate } from "./lateness.ts";
import { loadStandings, ownReader } from "./load-standings.ts";
import { noFacts } from "./standing.ts";

const OtherLateWork = z
  .object({
    activityId: z.string(),
    title: z.string(),
    latePercentBefore: z.int(),
    latePercent: z.int().meta({ description: "Its late deduction if you submit this now." }),
    latePointsBefore: latePointsField,
    latePoints: latePointsField,
  })
  .meta({ id: "OtherLateWork" });

export const LateCost = z
  .object({
    latePercent: z.int().meta({ description: "The deduction for this attempt, after late days." }),
    latePoints: latePointsField,
    lateDays: z.int().meta({ description: "The late days that this work then has in all." }),
    otherWork: z.array(OtherLateWork).meta({ description: "Your other work that loses late days to this." }),
  })
  .meta({ id: "LateCost" });
export type LateCost = z.output<typeof LateCost>;

/** What a student says that they were told. Without `seenLatePercent`, nothing is checked. */
export const seenCostFields = {
  seenLatePercent: z.int().min(0).max(100).nullable().optional().meta({
    description:
      "The late deduction you know about, as a percentage. Null if you expect to be on time. If it's later or costs more by now, nothing is submitted.",
  }),
  seenLatePoints: z.number().min(0).optional().meta({
    description:
      "The same in points, if the deduction is of the maximum. That's more exact than the percentage.",
  }),
  seenLateDays: z.int().min(0).optional().meta({
    description:
      "The late days that you know it takes. If it takes more from your other work by now, nothing is submitted.",
  }),
};

/** The deductions of the last attempt that loses points with fewer late days. A later one may have lost as much already. */
function lossOf({ attempts, latePolicy }: Work, daysBefore: number, daysAfter: number) {
  return attempts
    .map(({ daysLate }) => ({
      old: shownDeduction(deductionForDays(latePolicy, daysLate - daysBefore)),
      next: shownDeduction(deductionForDays(latePolicy, daysLate - daysAfter)),
    }))
    .findLast(({ old, next }) => (next.latePoints ?? next.latePercent) > (old.latePoints ?? old.latePercent));
}

/** An attempt that the actor may submit now. */
export interface NextAttempt {
  readonly activity: ActivityRow;
  /** Their own due date. */
  readonly dueAt: number | null;
  /** Their facts once it has arrived at this time. Without this function, it's their only attempt. */
  factsAfter?(submittedAt: number): Promise<Partial<Facts>>;
}

/** What the attempt would cost, or null if it would be on time. It runs the calculation with and without it. */
export async function lateCostOf(
  asking: Asking,
  { activity, dueAt, factsAfter }: NextAttempt,
): Promise<LateCost | null> {
  const timeZone = await courseTimeZone(asking.database, activity.course_id);
  const daysLate = startedDaysLate({ dueAt, receivedAt: asking.now, timeZone });
  if (dueAt === null || daysLate === 0) return null;
  const studentId = changedBy(asking.actor);
  if (isCatchingUp((await loadOwed(asking.database, [activity], [studentId]))(activity, studentId), dueAt))
    return null;
  if (passedInTrash(activity, dueAt)) return { ...shownDeduction(undefined), lateDays: 0, otherWork: [] };
  const costWith = (lateDays: number) => ({
    ...shownDeduction(deductionForDays(latePolicyOf(activity), daysLate - lateDays)),
    lateDays,
  });
  const course = (await coursesWithLateDays(asking, [activity])).get(activity.course_id);
  if (course === undefined) return { ...costWith(0), otherWork: [] };

  // Any time on the same day of lateness costs the same, and its end is after all other attempts. The exact one would keep the
  // read from being cached.
  const submittedAt = zonedAt(dueAt, timeZone).add({ days: daysLate }).epochMilliseconds;
  const facts = (await factsAfter?.(submittedAt)) ?? { is_submitted: true, submitted_at: submittedAt };
  const activities = [activity, ...course.activities];
  const question = { studentIds: [studentId], reader: ownReader(asking.actor) };
  const before = await loadStandings(asking, activities, question);
  const after = await loadStandings(asking, activities, {
    ...question,
    suppose: (each) =>
      each.activity.id === activity.id ? { ...each, facts: { ...noFacts, ...facts } } : each,
  });
  const otherWork = course.activities.flatMap(({ id, title }) => {
    const { work, lateDays } = after({ id }, studentId);
    const loss =
      work && lateDays && lossOf(work, before({ id }, studentId).lateDays?.spent ?? 0, lateDays.spent);
    if (id === activity.id || !loss) return [];
    const { old, next } = loss;
    return {
      activityId: id,
      title,
      latePercentBefore: old.latePercent,
      latePointsBefore: old.latePoints,
      ...next,
    };
  });
  return { ...costWith(after(activity, studentId).lateDays?.spent ?? 0), otherWork };
}

/** Refuses with `late_now` if submitting costs more than the student has seen. */
export async function requireCostSeen(
  asking: Asking,
  attempt: NextAttempt,
  {
    seenLatePercent,
    seenLatePoints = Infinity,
    seenLateDays = Infinity,
  }: z.output<z.ZodObject<typeof seenCostFields>>,
): Promise<void> {
  if (seenLatePercent === undefined) return;
  const cost = await lateCostOf(asking, attempt);
  if (cost === null) return;
  const { latePercent: percent, latePoints: points, lateDays, otherWork } = cost;
  if (otherWork.length > 0 && (seenLatePercent === null || lateDays > seenLateDays))
    throw new Refusal(
      "late_now",
      "If you submit now, this takes late days from your other work, which then loses points. This attempt wasn't submitted.",
    );
  if (seenLatePercent !== null && percent <= seenLatePercent && (points ?? 0) <= seenLatePoints) return;
  if (points !== null && points > 0)
    throw new Refusal(
      "late_now",
      `The due date has passed. If you submit now, the late deduction in points is ${points}. This attempt wasn't submitted.`,
    );
  const loss = percent === 0 ? "your work will be late" : `you'll lose ${percent}% of your points`;
  throw new Refusal(
    "late_now",
    `The due date has passed. If you submit now, ${loss}. This attempt wasn't submitted.`,
  );
}
