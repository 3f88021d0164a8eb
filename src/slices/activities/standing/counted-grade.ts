/** The grade that counts, with the steps that lead to it. Every list and page of work gets it here, so they all match the gradebook. */

import { gradebookFacts } from "#contributions/gradebook.ts";
import type { School } from "#contributions/subject.ts";
import { fromHundredths } from "#shared/grade-totals/points.ts";
import { shownDeduction } from "../activity/late-settings.ts";
import type { GradeSteps } from "../schema.ts";
import type { ActivityRow } from "../tables.ts";
import { lateDeductionIn, type Standing } from "./standing.ts";

/** The work's own grade, after any late deduction, whatever was entered in the gradebook. */
export const ownHundredthsIn = ({ steps, givenHundredths }: Standing) => steps?.hundredths ?? givenHundredths;

/** Returns a function that gives the steps for a standing in these activities. They're null if its reader sees no grade. */
export async function loadGradeSteps({ database, slices }: School, activities: readonly ActivityRow[]) {
  const [gradebook] = gradebookFacts.of(slices);
  const courseIds = [...new Set(activities.map((row) => row.course_id))];
  const afterCurve =
    courseIds.length === 0 ? undefined : await gradebook?.loadAfterCurve(database, courseIds);
  return (activity: ActivityRow, standing: Standing): GradeSteps | null => {
    if (standing.hundredths === null) return null;
    const points = fromHundredths(standing.hundredths);
    const curved = standing.isZeroForMissing ? null : (afterCurve?.(activity, points) ?? null);
    const own = ownHundredthsIn(standing);
    const counted = own === null ? undefined : lateDeductionIn(standing);
    return {
      rawPoints: own === null ? null : fromHundredths(counted?.givenHundredths ?? own),
      ...shownDeduction(counted),
      workPoints: own === null ? null : fromHundredths(own),
      enteredPoints: standing.isOverride ? points : null,
      isCurved: curved !== null,
      points: curved ?? points,
    };
  };
}
