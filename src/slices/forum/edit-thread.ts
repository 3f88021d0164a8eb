import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { invalidField, Refusal } from "#kernel/declare/errors.ts";
import { replaceTask } from "#slices/assignments/api.ts";
import { AssignTo, saveAssignTo, teaches, versionField } from "#slices/courses/api.ts";
import { editRefusals, keepRevision, requireEditable, requireNotHidden } from "./edits.ts";
import { threadChanged } from "./events.ts";
import { asksOn, gradedAs } from "./policy.ts";
import { notifyMentioned } from "./posting.ts";
import { bodyField, ThreadDetail, threadIdField, titleField } from "./schema.ts";
import { operation } from "./tables.ts";
import { threadDetailOf } from "./thread-detail.ts";

/** Changes the title and text of a discussion, or of a question that no one has answered. */
export const editThread = operation({
  name: "forum.editThread",
  summary: "Edits your own discussion, or your own question until someone answers it.",
  kind: "command",
  input: z.strictObject({
    threadId: threadIdField,
    version: versionField("the thread"),
    title: titleField.optional(),
    body: bodyField.optional(),
    assignTo: AssignTo.optional(),
  }),
  output: ThreadDetail,
  policy: asksOn,
  audience: ({ found }) => found.row.visibility,
  refusals: { ...editRefusals, answered_already: "failed_precondition" },
  async handle(context) {
    const { input, actor, tx, now, newId, emit } = context;
    const { row, access, courseId } = context.found;
    requireEditable(row.version, input.version);
    requireNotHidden(row.visibility_before_hiding !== null);
    if (row.kind !== "discussion" && (row.reply_count > 0 || row.merged_into !== null))
      throw new Refusal("answered_already", "This question already has answers. Add a follow-up instead.");
    const changes = {
      title: input.title === undefined ? row.title : cleanLine(input.title),
      body: input.body ?? row.body,
      version: row.version + 1,
      edited_at: now,
      updated_at: now,
    };
    await keepRevision(tx, {
      id: newId(),
      thread_id: row.id,
      reply_id: null,
      title: row.title,
      body: row.body,
      written_by: row.asker_id,
      replaced_at: now,
    });
    await tx.updateTable("threads").set(changes).where("id", "=", row.id).execute();
    const assignmentId = gradedAs(row);
    if (assignmentId !== null && teaches(access))
      await replaceTask({ tx, actor, now, emit }, assignmentId, row, changes);
    if (input.assignTo !== undefined) {
      if (row.kind !== "discussion" || assignmentId !== null)
        throw invalidField(
          "assignTo",
          "This only works for ungraded discussions. For a graded one, edit its assignment.",
        );
      await saveAssignTo(context, { courseId, id: row.id }, input.assignTo);
    }
    emit(threadChanged, { threadId: row.id, courseId: row.course_id });
    await notifyMentioned({ tx, emit }, row, {
      id: row.id,
      authorId: row.asker_id,
      body: changes.body,
      before: row.body,
    });
    return threadDetailOf(tx, { ...row, ...changes }, actor, now);
  },
});
