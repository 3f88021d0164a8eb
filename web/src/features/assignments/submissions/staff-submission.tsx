/** The record of work that staff submitted, for the student and the graders. */
import type { SubmittedWork } from "../../../client/contract.ts";
import { dateTimeIn } from "../../../shared/dates/course-dates.ts";
import { text } from "../../../ui/text.ts";
import "../../../shared/grading/team-messages.ts";

interface StaffSubmissionProps {
  readonly record: NonNullable<SubmittedWork["byStaff"]>;
  readonly timeZone: string;
}

export function StaffSubmission({ record: { name, reason, submittedAt }, timeZone }: StaffSubmissionProps) {
  return (
    <p className="soft">
      {text("forStudent.record", { name, when: dateTimeIn(submittedAt, timeZone) })} <bdi>{reason}</bdi>
    </p>
  );
}
