/** What submitting now costs. Students see it first, and nothing is submitted that costs more than they have seen. */
import type { Asking } from "#contributions/subject.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import { ownStandings } from "#slices/activities/api.ts";
import { courseTimeZone } from "#slices/courses/api.ts";
import type { SubmissionContext } from "../submissions/submitting.ts";
import { isLate } from "./dates.ts";
import { latePolicyOf, percentForDays, startedDaysLate } from "./late-policy.ts";

/** The actor's late deduction in percent, after their late days, or null if the work would be on time. */
export async function latePercentAt(
  asking: Asking,
  { assignment, dates: { dueAt } }: Pick<SubmissionContext, "assignment" | "dates">,
): Promise<number | null> {
  const { database, now } = asking;
  if (!isLate(dueAt, now)) return null;
  const days = startedDaysLate({
    dueAt,
    receivedAt: now,
    timeZone: await courseTimeZone(database, assignment.course_id),
  });
  const { lateDays } = (await ownStandings(asking, [assignment]))(assignment);
  return percentForDays(latePolicyOf(assignment), days - (lateDays?.available ?? 0));
}

export function requireSeen(percent: number | null, seen: number | null): void {
  if (percent === null || (seen !== null && percent <= seen)) return;
  const cost = percent === 0 ? "your work will be late" : `you'll lose ${percent}% of your points`;
  throw new Refusal(
    "late_now",
    `The due date has passed. If you submit now, ${cost}. Nothing was submitted yet.`,
  );
}
