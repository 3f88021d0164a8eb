import { z } from "zod";
import { Refusal } from "#kernel/declare/errors.ts";
import { requireAllowed } from "./discussions/settings.ts";
import { requireNotHidden } from "./edits.ts";
import { threadChanged } from "./events.ts";
import { sharesThread } from "./policy.ts";
import { anonymousField, ThreadDetail, threadIdField, Visibility } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadDetailOf } from "./thread-detail.ts";

/**
 * Shares a question with the class or stops sharing it. Only the student who asked can share it and choose whether to
 * be anonymous. Instructors can stop it, and publish a discussion that was imported as a draft.
 */
export const setThreadVisibility = operation({
  name: "forum.setThreadVisibility",
  summary:
    "Changes who can see your question: the class, with or without your name, or only the people who teach the course.",
  kind: "command",
  input: z.strictObject({
    threadId: threadIdField,
    visibility: Visibility,
    anonymous: anonymousField.optional(),
  }),
  output: ThreadDetail,
  policy: sharesThread,
  audience: ({ input }) => input.visibility,
  refusals: { asker_decides: "failed_precondition", thread_hidden: "failed_precondition" },
  async handle({ input, found: { row }, actor, tx, now, emit }) {
    const isOwn = actor.kind === "person" && actor.personId === row.asker_id;
    const isQuestion = row.kind !== "discussion";
    if (isQuestion && !isOwn && (input.visibility === "class" || input.anonymous !== undefined))
      throw new Refusal("asker_decides", "Only the person who asked a question can show it to the class.");
    const anonymous = isQuestion && (input.anonymous ?? row.anonymous);
    requireNotHidden(row.visibility_before_hiding !== null);
    const wasAnonymousToClass = row.visibility === "class" && row.anonymous;
    if (input.visibility === "class" && !wasAnonymousToClass)
      await requireAllowed(tx, row.course_id, { anonymous });
    const changes = { visibility: input.visibility, anonymous, updated_at: now } as const;
    await tx.updateTable("threads").set(changes).where("id", "=", row.id).execute();
    emit(threadChanged, { threadId: row.id, courseId: row.course_id });
    return threadDetailOf(tx, { ...row, ...changes }, actor, now);
  },
});
