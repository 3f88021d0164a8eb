import { z } from "zod";
import { cleanLine } from "#base/folding.ts";
import { invalidField } from "#kernel/declare/errors.ts";
import { categoryIdField as gradeCategoryField, saveCategory } from "#slices/activities/api.ts";
import { createTextAssignment, dueAtField, pointsMaxField } from "#slices/assignments/api.ts";
import { AssignTo, changedBy, courseIdField, saveAssignTo, teaches } from "#slices/courses/api.ts";
import { threadFiles } from "../attachments/attachments.ts";
import { discussionStarted } from "../events.ts";
import { writesInCourse } from "../policy.ts";
import { notifyMentioned } from "../posting.ts";
import {
  anonymousField,
  attachmentIdsField,
  bodyField,
  categoryIdField,
  PollInput,
  Thread,
  titleField,
} from "../schema.ts";
import { threadSubject } from "../subjects.ts";
import { operation, type ThreadsTable } from "../tables.ts";
import { discuss } from "../thread.ts";
import { newThreadRow, threadOf } from "../threads.ts";
import { setMark } from "./marks.ts";
import { requireAllowed } from "./settings.ts";

/** Starts a thread for the whole class that waits for no answer. Its author follows it, unless it's graded. */
export const startDiscussion = operation({
  name: "forum.startDiscussion",
  summary: "Starts a discussion with the class. It can have a poll, and instructors can make it graded.",
  kind: "command",
  input: z.strictObject({
    courseId: courseIdField,
    title: titleField,
    body: bodyField,
    categoryId: categoryIdField.optional(),
    anonymous: anonymousField.default(false),
    attachmentIds: attachmentIdsField,
    poll: PollInput.optional(),
    assignTo: AssignTo.optional(),
    grading: z
      .strictObject({
        pointsMax: pointsMaxField,
        dueAt: dueAtField.default(null),
        categoryId: gradeCategoryField,
      })
      .meta({
        id: "DiscussionGrading",
        description: "Publishes an assignment with it. Each student's replies are their submission.",
      })
      .optional(),
  }),
  output: Thread,
  policy: writesInCourse,
  refusals: { course_assignments_full: "failed_precondition" },
  async handle(context) {
    const { input, found, actor, tx, now, newId, emit } = context;
    const { courseId, grading, poll } = input;
    const isStaff = teaches(found.access);
    if (grading !== undefined && !isStaff)
      throw invalidField("grading", "Only people who teach the course can start a graded discussion.");
    if (input.anonymous && isStaff) throw invalidField("anonymous", "Only students can post anonymously.");
    await requireAllowed(tx, courseId, input);
    const id = newId();
    const title = cleanLine(input.title);
    const link = `[Open the discussion](${threadSubject.path({ courseId, id })}) and reply there.`;
    const instructions = `${link} Your replies are submitted automatically.\n\n${input.body}`;
    const row: ThreadsTable = {
      ...newThreadRow({ id, courseId, personId: changedBy(actor), life: discuss(), now }),
      title,
      body: input.body,
      visibility: "class",
      anonymous: input.anonymous,
      assignment_id: grading
        ? await createTextAssignment(context, { courseId, title, instructions, ...grading })
        : null,
      kind: "discussion",
      by_staff: isStaff,
      category_id: input.categoryId ?? null,
      poll: poll ? { ...poll, options: poll.options.map(cleanLine) } : null,
    };
    if (row.assignment_id !== null)
      await saveCategory(context, { id: row.assignment_id, course_id: courseId }, grading?.categoryId);
    await tx.insertInto("threads").values(row).execute();
    const dates = grading ? { opensAt: null, dueAt: grading.dueAt, closesAt: null } : {};
    await saveAssignTo(context, { courseId, id: row.assignment_id ?? id, dates }, input.assignTo);
    emit(discussionStarted, { threadId: id, courseId });
    await notifyMentioned(context, row, { id, authorId: row.asker_id, body: row.body });
    await threadFiles.send(tx, input.attachmentIds, {
      courseId,
      personId: row.asker_id,
      to: { thread_id: id, reply_id: null },
    });
    const mark = { course_id: courseId, post_id: id, person_id: row.asker_id };
    if (grading === undefined) await setMark(context, "forum_follows", mark, true);
    return threadOf(tx, row, actor);
  },
});
