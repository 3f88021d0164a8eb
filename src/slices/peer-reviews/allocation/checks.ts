/** When rounds are allocated: at each deadline, and soon after anything changes who takes part. */

import { tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import { restUntilDue, scheduleFor } from "#kernel/declare/slice-schedule.ts";
import type { Subscriber } from "#kernel/declare/subscriber.ts";
import {
  assignmentDueChanged,
  assignmentPublished,
  assignmentRestored,
  extensionGranted,
  extensionRevoked,
  submissionReceived,
  submissionWithdrawn,
} from "#slices/assignments/api.ts";
import {
  courseStateChanged,
  enrollmentEnded,
  enrollmentRoleChanged,
  enrollmentStarted,
  groupJoined,
  outlineChanged,
  runningAmong,
  sectionsChanged,
} from "#slices/courses/api.ts";
import { reviewSubmitted } from "../events.ts";
import { isRunning, roundsWith } from "../rounds/rounds.ts";
import type { Db, ReviewsTables, RoundsTable } from "../tables.ts";
import { allocateRound } from "./allocate-round.ts";

/** Schedules the round's next allocation. */
export async function checkAt(
  tx: Db,
  { id, course_id }: Pick<RoundsTable, "id" | "course_id">,
  at: number,
): Promise<void> {
  await tx
    .insertInto("review_checks")
    .values({ id, course_id, check_at: at })
    .onConflict((conflict) => conflict.column("id").doUpdateSet({ check_at: at }))
    .execute();
}

/** Each rule says which rounds an event concerns. */
const triggers = [
  on(
    [
      assignmentDueChanged,
      assignmentPublished,
      assignmentRestored,
      extensionGranted,
      extensionRevoked,
      submissionReceived,
      submissionWithdrawn,
    ],
    ({ assignmentId }) => ({ column: "assignment_id", id: assignmentId }),
  ),
  on(
    [
      courseStateChanged,
      enrollmentEnded,
      enrollmentRoleChanged,
      enrollmentStarted,
      groupJoined,
      outlineChanged,
      sectionsChanged,
    ],
    ({ courseId }) => ({ column: "course_id", id: courseId }),
  ),
  on([reviewSubmitted], ({ roundId }) => ({ column: "id", id: roundId })),
];

export const noteChanges: Subscriber = {
  where: "once",
  name: "reviews.noteChanges",
  events: triggers.flatMap(({ events }) => events),
  async take({ database, event, now }) {
    const which = triggers.map(({ read }) => read(event)).find((each) => each !== null);
    if (which === undefined) return;
    const tx = tablesOf<ReviewsTables>(database);
    const rounds = await tx
      .selectFrom("review_rounds")
      .select(["id", "course_id"])
      .where(which.column, "=", which.id)
      .execute();
    for (const round of rounds) await checkAt(tx, round, now);
  },
};

export const allocateReviews = scheduleFor<ReviewsTables>()({
  name: "reviews.allocateReviews",
  everyMs: 15_000,
  async run({ read, write, now }) {
    const due = await read((db) =>
      db
        .selectFrom("review_checks")
        .selectAll()
        .where("check_at", "<=", now)
        .orderBy("check_at")
        .limit(1)
        .executeTakeFirst(),
    );
    if (due === undefined) return restUntilDue(read, "review_checks", "check_at");
    await write(async (step) => {
      const { tx } = step;
      const [round] = await roundsWith(tx, "id", [due.id]);
      const isOpen = (await runningAmong(tx, [due.course_id])).size > 0;
      const next =
        isOpen && round !== undefined && isRunning(round) ? await allocateRound(step, round) : null;
      if (next === null) await tx.deleteFrom("review_checks").where("id", "=", due.id).execute();
      else await checkAt(tx, due, next);
    });
    return true;
  },
});
