/** What there is to do in Study, and how it's spread over the days before an exam. Pure. */

import { z } from "zod";
import { pathField } from "#contributions/subject.ts";

export const StudyTask = z
  .object({
    kind: z.enum(["problem", "cards", "round"]).meta({ id: "StudyTaskKind" }),
    reason: z.enum(["started", "due", "weak", "new"]).meta({ id: "StudyTaskReason" }),
    title: z
      .string()
      .meta({ description: "Of the problem's sheet, or of the topic. Empty for the whole course." }),
    label: z.string().meta({ description: "The number of a problem." }),
    minutes: z.int().meta({ description: "An estimate." }),
    isDone: z.boolean(),
    path: pathField,
  })
  .meta({ id: "StudyTask" });
export type StudyTask = z.output<typeof StudyTask>;

export interface Task extends StudyTask {
  /** The id of the problem or the topic. Empty for the whole course. */
  readonly subjectId: string;
  readonly moduleId: string;
  /** When it was done, in milliseconds UTC. 0 if it wasn't. */
  readonly doneAt: number;
}

/** With more days, the last one is kept free for what was missed. */
const daysForReviewMin = 4;

/**
 * The tasks of each day, from today, in the order of the course and with about the same minutes. What was done today stays in
 * today, so that finishing a task doesn't bring another one. What was started comes first, but doesn't make today longer.
 * A day that is skipped spreads over the others.
 */
export function spreadOverDays(
  tasks: readonly Task[],
  { dayCount, todayFrom }: Readonly<Record<"dayCount" | "todayFrom", number>>,
): Task[][] {
  const {
    done = [],
    due = [],
    started = [],
    left = [],
  } = Object.groupBy(
    tasks.filter(({ isDone, doneAt }) => !isDone || doneAt >= todayFrom),
    ({ isDone, reason }) => (isDone ? "done" : reason === "due" || reason === "started" ? reason : "left"),
  );
  const minutesOf = (some: readonly Task[]) => some.reduce((sum, { minutes }) => sum + minutes, 0);
  const workingDays = dayCount >= daysForReviewMin ? dayCount - 1 : dayCount;
  const perDay = minutesOf([...done, ...due, ...started, ...left]) / workingDays;
  const days = Array.from({ length: dayCount }, (_, day): Task[] => (day === 0 ? [...done, ...due] : []));
  let before = minutesOf([...done, ...due]);
  for (const task of [...started, ...left]) {
    days[Math.min(workingDays - 1, Math.floor(before / perDay))]?.push(task);
    before += task.minutes;
  }
  return days;
}
