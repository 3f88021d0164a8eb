/** Whether a submission can be withdrawn. The page that offers it and the command both ask here. */
import type { Time } from "#base/time.ts";
import { isLate } from "../deadlines/dates.ts";
import { refusalOf, type SubmissionState, submit, withdraw } from "./submission.ts";
import { type OwnAllowance, requireOpen, type SubmissionContext } from "./submitting.ts";

/** Returns the next state, or throws the refusal that the person sees. */
export function withdrawn(
  submitter: SubmissionContext,
  state: SubmissionState,
  allowance: OwnAllowance,
  now: Time,
): SubmissionState {
  const { assignment, dates } = submitter;
  const whyNoOther = refusalOf(() => {
    requireOpen(submitter, now);
    submit(state, { ...allowance, used: allowance.used - (allowance.isLatestTested ? 0 : 1) });
  });
  return withdraw(state, {
    rule: assignment.withdrawal,
    isPastDue: isLate(dates.dueAt, now),
    isReplaceable: whyNoOther === null,
  });
}
