/** What assignments and submissions are called, and what can be done with them. */

import { tablesOf } from "#engines/store/port.ts";
import { actsOn, type ThingKind } from "#kernel/declare/things.ts";
import { activityThing, anyActivitiesById } from "#slices/activities/api.ts";
import { getAssignment } from "./assignment/get-assignment.ts";
import { updateAssignment } from "./assignment/update-assignment.ts";
import { submitDraft } from "./drafts/submit-draft.ts";
import { gradeSubmission } from "./grading/grade-submission.ts";
import { pseudonymKeyOf } from "./grading/pseudonyms.ts";
import { openRegradeRequest } from "./regrade-requests/open-regrade-request.ts";
import { releaseGrades } from "./release/release-grades.ts";
import { assignmentSubject } from "./subjects.ts";
import { downloadSubmission } from "./submissions/download-submission.ts";
import { listSubmissions } from "./submissions/list-submissions.ts";
import type { AssignmentsTables } from "./tables.ts";

const ofAssignment = ({ id }: { readonly id: string }) => ({ assignmentId: id });
const ofSubmission = ({ id }: { readonly id: string }) => ({ submissionId: id });

export const assignmentsThings: readonly ThingKind[] = [
  activityThing(assignmentSubject),
  {
    kind: "submission",
    /** A submission is named after its assignment, because the student's name may be hidden. */
    async named(database, ids) {
      const rows = await tablesOf<AssignmentsTables>(database)
        .selectFrom("submissions")
        .select(["id", "assignment_id", "course_id"])
        .where("id", "in", ids)
        .execute();
      const parents = await anyActivitiesById(
        database,
        rows.map((row) => row.assignment_id),
      );
      return new Map(
        rows.map((row) => [
          row.id,
          { title: parents.get(row.assignment_id)?.title ?? "", courseId: row.course_id },
        ]),
      );
    },
    async hidesOwner(database, id) {
      const db = tablesOf<AssignmentsTables>(database);
      const row = await db
        .selectFrom("submissions")
        .select("assignment_id")
        .where("id", "=", id)
        .executeTakeFirst();
      return row !== undefined && (await pseudonymKeyOf(db, row.assignment_id)) !== null;
    },
  },
];

export const assignmentsActs = [
  actsOn({
    kind: "assignment",
    acts: [
      { act: "see", operation: getAssignment, input: ofAssignment },
      {
        act: "submit",
        operation: submitDraft,
        input: ({ id }) => ({ assignmentId: id, version: 0 }),
      },
      { act: "submissions", operation: listSubmissions, input: ofAssignment },
      { act: "release", operation: releaseGrades, input: ofAssignment },
      {
        act: "change",
        operation: updateAssignment,
        input: ({ id }) => ({ assignmentId: id, version: 1 }),
      },
    ],
  }),
  actsOn({
    kind: "submission",
    acts: [
      { act: "see", operation: downloadSubmission, input: ofSubmission },
      {
        act: "own_grade",
        operation: openRegradeRequest,
        input: ({ id }) => ({ submissionId: id, reason: "-" }),
      },
      {
        act: "grade",
        operation: gradeSubmission,
        input: ({ id }) => ({ submissionId: id, version: 1 }),
      },
    ],
  }),
];
