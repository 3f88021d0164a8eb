/** Emits one event for each changed grade. Notifications, webhooks and the scores in other LMSs follow those. */

import { z } from "zod";
import { batchesOf } from "#base/batches.ts";
import { gradeKey } from "#contributions/grades.ts";
import type { WatchedCommand } from "#kernel/contributions/grade-changes.ts";
import { jobFor } from "#kernel/declare/job.ts";
import { activitiesByIds } from "../activity/rows.ts";
import { activityGradeChanged } from "../events.ts";
import { type Announcing, activityKind, kindOf } from "../kind.ts";
import type { ActivitiesTables } from "../tables.ts";

const eventsPerCommand = 50;
const eventsPerJob = 400;

/** A change to a grade that the student could already see. */
const Change = z.object({
  activityId: z.string(),
  studentId: z.string(),
  /** Whether it would reveal something about anonymous work. Then only the student is told. */
  isConcealed: z.boolean(),
});
type Change = z.output<typeof Change>;

/** Announces the changes that the command hasn't announced itself. */
export async function announceGradeChanges(
  command: WatchedCommand,
  changes: readonly Change[],
): Promise<void> {
  const { slices, events, now } = command;
  const announced = new Set(
    activityKind
      .of(slices)
      .flatMap(({ changedGrades }) =>
        events.flatMap((event) => changedGrades?.when.read({ ...event, position: 0, at: now }) ?? []),
      )
      .map(({ activityId, studentId }) => gradeKey(activityId, studentId)),
  );
  const open = changes.filter(({ activityId, studentId }) => !announced.has(gradeKey(activityId, studentId)));
  if (open.length <= eventsPerCommand) return emitChanges(command, open);
  for (const some of batchesOf(open, eventsPerJob))
    await command.enqueue(announceGradesJob, { changes: [...some] });
}

/** Emits the events in the background when too many grades changed for one command, such as a whole class's. */
export const announceGradesJob = jobFor<ActivitiesTables>()({
  name: "activities.announceGrades",
  title: "Tell students that their grades have changed",
  inputSchema: z.object({ changes: z.array(Change) }),
  async run({ input, write, services: { slices } }) {
    await write(({ tx, emit }) => emitChanges({ database: tx, slices, emit }, input.changes));
    return {};
  },
});

async function emitChanges(step: Announcing, changes: readonly Change[]): Promise<void> {
  const { database, slices, emit } = step;
  const byActivity = Map.groupBy(changes, ({ activityId }) => activityId);
  for (const activity of await activitiesByIds(database, [...byActivity.keys()])) {
    const own = byActivity.get(activity.id) ?? [];
    const named = new Set(own.flatMap(({ studentId, isConcealed }) => (isConcealed ? [] : studentId)));
    const done = new Set(await kindOf(slices, activity).changedGrades?.announce(step, activity, named));
    const facts = { activityId: activity.id, courseId: activity.course_id };
    for (const { studentId, isConcealed } of own)
      if (!done.has(studentId))
        emit(activityGradeChanged, { ...facts, recipientId: studentId, ...(!isConcealed && { studentId }) });
  }
}
