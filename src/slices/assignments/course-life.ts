/** Copies assignments with a course, with new dates and without submissions, and deletes their files with it. */

import { groupSetUses } from "#contributions/course-setup.ts";
import { tablesOf } from "#engines/store/port.ts";
import { courseLifeFor, coursePartFor } from "#kernel/declare/course-life.ts";
import { withHiddenModules } from "#slices/materials/api.ts";
import { dueKey } from "./assignment/settings.ts";
import { attachmentBytes, attachmentRows, purgeAttachments } from "./attachments/attachment-life.ts";
import { feedbackBytes, feedbackFiles } from "./grading/feedback-files.ts";
import { gradingRows, rubricRows } from "./grading/grading-life.ts";
import { submittedBytes } from "./submissions/attempts.ts";
import { purgeSubmittedFiles } from "./submissions/submission-life.ts";
import type { AssignmentsTables } from "./tables.ts";

const assignmentRows = coursePartFor<AssignmentsTables>()({
  choice: "assignments",
  isItem: true,
  read: async ({ db, courseId }) =>
    withHiddenModules(
      db,
      courseId,
      await db
        .selectFrom("assignments")
        .selectAll()
        .where("course_id", "=", courseId)
        .orderBy("id")
        .execute(),
    ),
  idOf: (row) => row.id,
  dates: (row) =>
    (["available_from", "due_at", "until_at"] as const).flatMap((field) => {
      const at = row[field];
      return at === null ? [] : [{ title: row.title, field, at }];
    }),
  async write({ tx, now, courseId, by, newIdOf, newIdIfCopied, shift, relinked }, rows) {
    for (const { hiddenModuleId, ...row } of rows) {
      const dueAt = shift(row.due_at);
      await tx
        .insertInto("assignments")
        .values({
          ...row,
          id: newIdOf(row.id),
          course_id: courseId,
          // It was hidden with its module, so it must not appear without it.
          published:
            hiddenModuleId !== null && newIdIfCopied(hiddenModuleId) === null ? false : row.published,
          instructions: relinked(row.instructions),
          available_from: shift(row.available_from),
          due_at: dueAt,
          until_at: shift(row.until_at),
          // Groups are copied without members, so group work stays group work.
          group_set_id: row.group_set_id === null ? null : newIdOf(row.group_set_id),
          due_key: dueKey(dueAt),
          version: 1,
          created_by: by,
          created_at: now,
          updated_by: by,
          updated_at: now,
        })
        .execute();
    }
  },
});

export const assignmentsLife = courseLifeFor<AssignmentsTables>()({
  parts: [assignmentRows, attachmentRows, rubricRows, gradingRows],
  purge: async (step, courseId) =>
    (await feedbackFiles.drop(step, { course_id: courseId })) > 0 ||
    (await purgeSubmittedFiles(step, courseId)) ||
    purgeAttachments(step, courseId),
  async bytes(db, courseIds) {
    const attached = await attachmentBytes(db, courseIds);
    const feedback = await feedbackBytes(db, courseIds);
    const submitted = await submittedBytes(db, courseIds);
    return new Map(
      courseIds.map((id) => [
        id,
        { taught: (attached.get(id) ?? 0) + (feedback.get(id) ?? 0), submitted: submitted.get(id) ?? 0 },
      ]),
    );
  },
});

export const assignmentsOfGroupSet = groupSetUses({
  kind: "assignment",
  async using(database, { groupSetId }) {
    return tablesOf<AssignmentsTables>(database)
      .selectFrom("assignments")
      .select(["id", "title"])
      .where("group_set_id", "=", groupSetId)
      .orderBy("id")
      .execute();
  },
});
