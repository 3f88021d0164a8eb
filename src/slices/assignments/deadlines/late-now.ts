/** What submitting now costs. Students see it first, and nothing is submitted that costs more than they have seen. */
import type { Kysely } from "kysely";
import { Refusal } from "#kernel/declare/errors.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import type { SubmissionContext } from "../submissions/submitting.ts";
import type { AssignmentsTables } from "../tables.ts";
import { isLate } from "./dates.ts";
import { latePolicyOf, reductionPercent } from "./late-policy.ts";

/** The late deduction in percent, or null if the work would be on time. */
export async function latePercentAt(
  db: Kysely<AssignmentsTables>,
  { assignment, dates: { dueAt } }: Pick<SubmissionContext, "assignment" | "dates">,
  now: number,
): Promise<number | null> {
  if (!isLate(dueAt, now)) return null;
  const timeZone = await courseTimeZone(db, assignment.course_id);
  return reductionPercent(latePolicyOf(assignment), { dueAt, receivedAt: now, timeZone });
}

export function requireSeen(percent: number | null, seen: number | null): void {
  if (percent === null || (seen !== null && percent <= seen)) return;
  const cost = percent === 0 ? "your work will be late" : `you'll lose ${percent}% of your points`;
  throw new Refusal(
    "late_now",
    `The due date has passed. If you submit now, ${cost}. Nothing was submitted yet.`,
  );
}
