/** Copies assignments with a course, with new dates and without submissions, and deletes their files with it. */

import { z } from "zod";
import { courseLifeFor } from "#kernel/declare/course-life.ts";
import { activityPartFor } from "#slices/activities/api.ts";
import { deductionsPart, rubricsPart } from "#slices/grading/api.ts";
import { attachmentBytes, attachmentRows, purgeAttachments } from "./attachments/attachment-life.ts";
import { feedbackBytes, feedbackFiles } from "./grading/feedback-files.ts";
import { gradingRows } from "./grading/grading-life.ts";
import { assignmentSubject } from "./subjects.ts";
import { submittedBytes } from "./submissions/attempts.ts";
import { purgeSubmittedFiles } from "./submissions/submission-life.ts";
import type { AssignmentsTables } from "./tables.ts";

const assignments = activityPartFor<AssignmentsTables>()({
  about: assignmentSubject,
  choice: "assignments",
  table: "assignments",
  portable: {
    isPortableContent: true,
    columns: z.object({ group_set_id: z.string().nullable(), allows_revision: z.boolean().nullable() }),
    instructorColumns: ["allows_revision"],
  },
  change: ({ by, now, relinked }, { instructions }) => ({
    instructions: relinked(instructions),
    created_by: by,
    created_at: now,
  }),
});

export const assignmentsLife = courseLifeFor<AssignmentsTables>()({
  parts: [
    assignments,
    attachmentRows,
    rubricsPart({ kind: assignmentSubject.kind, choice: "assignments" }),
    gradingRows,
    deductionsPart({ kind: assignmentSubject.kind, choice: "assignments" }),
  ],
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
