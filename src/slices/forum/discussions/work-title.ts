/** A graded discussion and its assignment are one thing to people, so they have one name. */

import { type Database, tablesOf } from "#engines/store/port.ts";
import { on } from "#kernel/declare/event.ts";
import type { Subscriber } from "#kernel/declare/subscriber.ts";
import { activitiesByIds, discussedWork } from "#slices/activities/api.ts";
import { assignmentUpdated } from "#slices/assignments/api.ts";
import { isNotDeleted } from "../deleting/deleted-threads.ts";
import { threadChanged } from "../events.ts";
import type { ForumTables } from "../tables.ts";

const gradedIn = (database: Database, courseId: string, workIds: readonly string[]) =>
  tablesOf<ForumTables>(database)
    .selectFrom("threads")
    .select(["id", "title", "version", "assignment_id"])
    .where("course_id", "=", courseId)
    .where("kind", "=", "discussion")
    // With the ids, a post in another thread doesn't make every list of work load again.
    .where("assignment_id", "in", ["", ...workIds])
    .where(isNotDeleted)
    .$narrowType<{ assignment_id: string }>();

export const gradedDiscussions = discussedWork(async (database, courseId, workIds) =>
  (await gradedIn(database, courseId, workIds).execute()).map((row) => row.assignment_id),
);

const updated = on([assignmentUpdated], (facts) => facts);

export const followWorkTitle: Subscriber = {
  where: "once",
  name: "forum.followWorkTitle",
  events: updated.events,
  async take({ database, event, inStep }) {
    const facts = updated.read(event);
    if (facts?.isRenamed !== true) return;
    const { courseId, assignmentId } = facts;
    const thread = await gradedIn(database, courseId, [assignmentId]).executeTakeFirst();
    if (thread === undefined) return;
    const [work] = await activitiesByIds(database, [assignmentId]);
    if (work === undefined || work.title === thread.title) return;
    await inStep<ForumTables>(async ({ tx, emit }) => {
      await tx
        .updateTable("threads")
        .set({ title: work.title, version: thread.version + 1 })
        .where("id", "=", thread.id)
        .execute();
      emit(threadChanged, { threadId: thread.id, courseId });
    });
  },
};
