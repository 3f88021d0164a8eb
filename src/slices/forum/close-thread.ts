import { z } from "zod";
import { threadClosed } from "./events.ts";
import { settlesThread } from "./policy.ts";
import { ThreadDetail, threadIdField } from "./schema.ts";
import { operation } from "./tables.ts";
import { close } from "./thread.ts";
import { threadDetailOf } from "./thread-detail.ts";
import { lifeOf, moveThread } from "./threads.ts";

/** Closes a question, answered or not. The student who asked and instructors can do it. It's safe to repeat. */
export const closeThread = operation({
  name: "forum.closeThread",
  summary: "Closes a question that no longer needs an answer.",
  kind: "command",
  audience: "none",
  input: z.strictObject({ threadId: threadIdField }),
  output: ThreadDetail,
  policy: settlesThread,
  async handle({ found: { row }, actor, tx, now, emit }) {
    const life = close(lifeOf(row));
    if (life.state === row.state) return threadDetailOf(tx, row, actor, now);
    const moved = await moveThread(tx, row, { life, now });
    emit(threadClosed, { threadId: row.id, courseId: row.course_id });
    return threadDetailOf(tx, moved, actor, now);
  },
});
