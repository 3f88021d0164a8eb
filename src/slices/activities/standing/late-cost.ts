/** What submitting now costs a student. They see it first, and nothing is submitted that costs more than they have seen. */

import { z } from "zod";
import type { Asking } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { spendLateDays } from "#shared/grade-totals/late-days.ts";
import { deductionForDays, type Work } from "#shared/grade-totals/work-grade.ts";
import { changedBy, courseTimeZone } from "#slices/courses/api.ts";
import { latePointsField, shownDeduction } from "../activity/late-settings.ts";
import type { ActivityRow } from "../tables.ts";
import { coursesWithLateDays, lateWorkOf } from "./late-days.ts";
import { latePolicyOf, startedDaysLate } from "./lateness.ts";
import { ownStandings } from "./load-standings.ts";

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
    otherWork: z
      .array(OtherLateWork)
      .meta({ description: "Your work that is due later, and loses late days to this." }),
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

/** What one more attempt of the actor would cost, or null if it would be on time. `dueAt` is their own due date. */
export async function lateCostOf(
  asking: Asking,
  activity: ActivityRow,
  dueAt: number | null,
): Promise<LateCost | null> {
  const timeZone = await courseTimeZone(asking.database, activity.course_id);
  const daysLate = startedDaysLate({ dueAt, receivedAt: asking.now, timeZone });
  if (daysLate === 0) return null;
  const costWith = (lateDays: number) => ({
    ...shownDeduction(deductionForDays(latePolicyOf(activity), daysLate - lateDays)),
    lateDays,
  });
  const course = (await coursesWithLateDays(asking, [activity])).get(activity.course_id);
  if (course === undefined) return { ...costWith(0), otherWork: [] };

  const standingIn = await ownStandings(asking, course.activities);
  const works = lateWorkOf(course, (id) => standingIn({ id }));
  // A new attempt ends the choice of an earlier one.
  const withAttempt = (work: Work): Work => ({
    ...work,
    counts: activity.counted_attempt,
    attempts: [...work.attempts, { attempt: Infinity, daysLate, givenHundredths: null }],
  });
  const rule = course.ruleFor(changedBy(asking.actor));
  const before = spendLateDays(rule, works);
  const after = spendLateDays(
    rule,
    works.map((each) => (each.id === activity.id ? { ...each, work: withAttempt(each.work) } : each)),
  );
  const otherWork = works.flatMap(({ id: activityId, work }) => {
    const loss = lossOf(work, before.get(activityId)?.spent ?? 0, after.get(activityId)?.spent ?? 0);
    if (activityId === activity.id || loss === undefined) return [];
    const { old, next } = loss;
    const title = course.activities.find(({ id }) => id === activityId)?.title ?? "";
    return {
      activityId,
      title,
      latePercentBefore: old.latePercent,
      latePointsBefore: old.latePoints,
      ...next,
    };
  });
  return { ...costWith(after.get(activity.id)?.spent ?? 0), otherWork };
}

/** Refuses with `late_now` if submitting costs more than the student has seen. */
export async function requireCostSeen(
  asking: Asking,
  { activity, dueAt }: { readonly activity: ActivityRow; readonly dueAt: number | null },
  {
    seenLatePercent,
    seenLatePoints = Infinity,
    seenLateDays = Infinity,
  }: z.output<z.ZodObject<typeof seenCostFields>>,
): Promise<void> {
  if (seenLatePercent === undefined) return;
  const cost = await lateCostOf(asking, activity, dueAt);
  if (cost === null) return;
  const { latePercent: percent, latePoints: points, lateDays, otherWork } = cost;
  if (otherWork.length > 0 && (seenLatePercent === null || lateDays > seenLateDays))
    throw new Refusal(
      "late_now",
      "If you submit now, this takes late days from your other work, which then loses points. Nothing was submitted yet.",
    );
  if (seenLatePercent !== null && percent <= seenLatePercent && (points ?? 0) <= seenLatePoints) return;
  if (points !== null && points > 0)
    throw new Refusal(
      "late_now",
      `The due date has passed. If you submit now, the late deduction in points is ${points}. Nothing was submitted yet.`,
    );
  const loss = percent === 0 ? "your work will be late" : `you'll lose ${percent}% of your points`;
  throw new Refusal(
    "late_now",
    `The due date has passed. If you submit now, ${loss}. Nothing was submitted yet.`,
  );
}
