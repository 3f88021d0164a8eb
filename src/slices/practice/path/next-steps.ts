/** Which of the things that a student could do comes first. Pure. */
import { z } from "zod";
import { pathField } from "#contributions/subject.ts";
import type { Goal, Week } from "../schema.ts";

export const StepReason = z
  .enum([
    "due_soon",
    "pinned",
    "planned",
    "problem_started",
    "missed",
    "placement",
    "read_first",
    "problem_due",
    "review",
    "continue",
    "problem_ready",
    "new",
    "cards_due",
    "outline",
    "cards_new",
    "extra",
  ])
  .meta({ id: "NextStepReason", description: "Why a step is suggested." });
export type StepReason = z.output<typeof StepReason>;

export const StepOutcome = z
  .enum(["shown", "started", "postponed"])
  .meta({ id: "NextStepOutcome", description: "`postponed` hides the step for a day." });
export type StepOutcome = z.output<typeof StepOutcome>;

export const NextStep = z
  .object({
    stepId: z.string(),
    courseId: z.string(),
    kind: z
      .enum(["work", "reading", "practice", "placement", "cards", "problem"])
      .meta({ id: "NextStepKind" }),
    title: z.string().meta({ description: "Of the work, material, skill or problem sheet. Can be empty." }),
    label: z.string().meta({ description: "The number of a problem." }),
    reason: StepReason,
    skillTitle: z.string().meta({ description: "For `read_first`: the skill that it prepares for." }),
    dueAt: z.int().nullable().meta({ description: "For `due_soon`, in milliseconds UTC." }),
    minutes: z.int().nullable().meta({ description: "About how long it takes. Null if that isn't known." }),
    path: pathField,
  })
  .meta({ id: "SuggestedStep" });
export type NextStep = z.output<typeof NextStep>;

/** Steps with these reasons come first whatever the student's goal is, even after they have reached their weekly practice time. */
const urgent: readonly StepReason[] = ["due_soon", "pinned", "planned"];

/** Whether the step comes before those of any other course. */
export const isUrgent = ({ reason }: NextStep): boolean => urgent.includes(reason);

/** Whatever the goal, a course's own problems come before questions and cards that are made from its terms. */
const orders: Readonly<Record<Goal, readonly StepReason[]>> = {
  keep_up: [
    ...urgent,
    "problem_started",
    "missed",
    "placement",
    "read_first",
    "problem_due",
    "problem_ready",
    "review",
    "continue",
    "new",
    "cards_due",
    "outline",
    "cards_new",
    "extra",
  ],
  master: [
    ...urgent,
    "problem_started",
    "missed",
    "placement",
    "problem_due",
    "problem_ready",
    "review",
    "continue",
    "cards_due",
    "read_first",
    "new",
    "cards_new",
    "outline",
    "extra",
  ],
  explore: [
    ...urgent,
    "problem_started",
    "missed",
    "placement",
    "read_first",
    "outline",
    "problem_ready",
    "problem_due",
    "new",
    "cards_new",
    "continue",
    "review",
    "cards_due",
    "extra",
  ],
};

/** Whether the student has practiced as much as they meant to. */
export const isWeekDone = ({ minutes, goalMinutes }: Week): boolean =>
  goalMinutes !== null && minutes >= goalMinutes;

/** What a student wants from practice, and how much of it they have had this week. */
export interface Aims {
  readonly goal: Goal | null;
  readonly week: Week;
}

/** The step to suggest, or null. Of equal steps the earlier one wins. */
export function firstStep(steps: readonly NextStep[], { goal, week }: Aims): NextStep | null {
  const order = orders[goal ?? "keep_up"];
  const [first] = steps
    .filter((step) => !isWeekDone(week) || isUrgent(step) || step.kind === "reading")
    .toSorted(
      (one, other) =>
        order.indexOf(one.reason) - order.indexOf(other.reason) || (one.dueAt ?? 0) - (other.dueAt ?? 0),
    );
  return first ?? null;
}
