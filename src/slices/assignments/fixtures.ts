/** Creates assignments and submissions for tests, through the operations. */
import type { JsonObject } from "#base/json.ts";
import { dayMs } from "#base/time-units.ts";
import type { BuiltCourse, Persona } from "../courses/fixtures.ts";
import { sendFile } from "../materials/fixtures.ts";
import type { Assignment } from "./schema.ts";
import type { SubmissionReceipt, SubmittedWork } from "./submissions/submission-schema.ts";

/** A published assignment with 10 points, due in a day, unless you say otherwise. */
export function buildAssignment(
  { test, people, course }: BuiltCourse,
  {
    title = "Measure a shadow",
    pointsMax = 10,
    published = true,
    dueInMs = dayMs as number | null,
    courseId = course.courseId,
  } = {},
): Promise<Assignment> {
  const dueAt = dueInMs === null ? null : test.clock.now() + dueInMs;
  const instructions = "At noon, with a stick.";
  const input = { courseId, title, instructions, pointsMax, dueAt, published };
  return test.must<Assignment>(people.instructor.token, "assignments.createAssignment", input);
}

/** A submission by a student. Each call submits again. */
export async function buildSubmission(
  built: BuiltCourse,
  { assignmentId }: Assignment,
  { as = "student" as Persona, fileName = "shadow.md", text = "# My shadow\n\nIt was short.\n" } = {},
): Promise<SubmissionReceipt> {
  const person = built.people[as];
  const uploadId = await sendFile(built, person, fileName, Buffer.from(text));
  return built.test.must<SubmissionReceipt>(person.token, "assignments.submitAssignment", {
    assignmentId,
    uploadId,
  });
}

/** A grade for a submission, given by the assistant, for the current version unless you say otherwise. */
export async function buildGrade(
  { test, people }: BuiltCourse,
  { submissionId }: Pick<SubmissionReceipt, "submissionId">,
  given: { readonly points?: number; readonly feedback?: string; readonly version?: number } = {},
): Promise<SubmittedWork> {
  const { work } = await test.must<{ work: SubmittedWork }>(
    people.assistant.token,
    "assignments.getSubmission",
    { submissionId },
  );
  const input = { submissionId, points: 8.5, feedback: "Measure twice.", version: work.version, ...given };
  return test.must<SubmittedWork>(people.assistant.token, "assignments.gradeSubmission", input);
}

/** An extension for the student, granted by the assistant. */
export function buildExtension(
  { test, people }: BuiltCourse,
  { courseId, assignmentId }: Assignment,
  given: object = { extraAttempts: 1 },
): Promise<{ extensionId: string }> {
  const input = {
    courseId,
    activityId: assignmentId,
    studentId: people.student.id,
    reason: "Ill.",
    ...given,
  };
  return test.must(people.assistant.token, "activities.setExtension", input);
}

export interface BuiltAssignment {
  readonly built: BuiltCourse;
  readonly assignment: Assignment;
  readonly submission: SubmissionReceipt;
}

/** A valid input for each operation, for the authorization matrix. Access is decided before uploads are looked at. */
export const matrixInputs = {
  "assignments.createAssignment": ({ built }) => ({
    courseId: built.course.courseId,
    title: "Measure the Moon",
    pointsMax: 5,
  }),
  "assignments.updateAssignment": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    version: assignment.version,
    title: "Measure the Moon",
  }),
  "assignments.listAssignments": ({ built }) => ({ courseId: built.course.courseId }),
  "assignments.getAssignment": ({ assignment }) => ({ assignmentId: assignment.assignmentId }),
  "assignments.submitAssignment": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    uploadId: "an-upload",
  }),
  "assignments.saveDraft": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    text: "It was short.",
    version: 0,
  }),
  "assignments.addDraftFile": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    uploadId: "an-upload",
  }),
  "assignments.removeDraftFile": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    fileId: "a-file",
  }),
  "assignments.downloadDraftFile": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    fileId: "a-file",
  }),
  "assignments.submitDraft": ({ assignment }) => ({ assignmentId: assignment.assignmentId, version: 0 }),
  "assignments.withdrawSubmission": ({ assignment }) => ({
    assignmentId: assignment.assignmentId,
    attempt: 1,
  }),
  "assignments.verifyReceipt": ({ submission }) => ({ receipt: submission.receipt }),
  "assignments.getMySubmission": ({ assignment }) => ({ assignmentId: assignment.assignmentId }),
  "assignments.getSubmittedAssignment": ({ assignment }) => ({ assignmentId: assignment.assignmentId }),
  "assignments.downloadSubmission": ({ submission }) => ({ submissionId: submission.submissionId }),
  "assignments.gradeSubmission": ({ submission }) => ({
    submissionId: submission.submissionId,
    points: 8.5,
    feedback: "Measure twice.",
    version: 1,
  }),
  "assignments.releaseGrades": ({ assignment }) => ({ assignmentId: assignment.assignmentId }),
  "assignments.getGrades": ({ built }) => ({ courseId: built.course.courseId }),
} as const satisfies Readonly<Record<string, (fixtures: BuiltAssignment) => JsonObject>>;
