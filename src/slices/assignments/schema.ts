/** The API's types for assignments, and all limits. */
import { z } from "zod";
import { type FileKindName, fileKinds } from "#kernel/file-kinds.ts";
import { FileReference } from "#kernel/held-blobs.ts";
import { instantField } from "#kernel/instant-field.ts";
import { lineField } from "#kernel/line-field.ts";
import { idField, PersonName, WorkState } from "#slices/courses/api.ts";
import { Appeal, ChosenLevel, FeedbackFile } from "./grading-schema.ts";
import { hasTwoDecimals } from "./points.ts";

export const titleLengthMax = 200;
export const instructionsLengthMax = 20_000;
export const feedbackLengthMax = 10_000;
export const pointsMaxMax = 10_000;
/** Assignments per course. */
export const assignmentsMax = 1_000;
/** Attempts per student and assignment, whatever the assignment allows. Withdrawn attempts count too. */
export const attemptsMax = 200;
/** Files per attempt. */
export const filesMax = 20;
export const endingsMax = 30;
export const endingLengthMax = 16;
/** The largest file that a student can submit. The blob store may allow less. */
export const submissionBytesMax = 2 * 1024 ** 3;
/** Grades that one call releases, to keep the command small. The answer says how many are left. */
export const releaseMax = 200;

export const assignmentIdField = idField("the assignment");
export const submissionIdField = idField("the submission");
export const titleField = lineField(titleLengthMax, "The title of the assignment.");
export const instructionsField = z
  .string()
  .max(instructionsLengthMax)
  .meta({ description: "The instructions, in plain text or Markdown." });
export const availableFromField = instantField(
  "start",
  "When students can see the assignment and submit. Null for as soon as it's published.",
).nullable();
export const dueAtField = instantField(
  "end",
  "The due date. Later submissions are accepted, but late. Null for none.",
).nullable();
export const untilAtField = instantField(
  "end",
  "The closing date. After this, nothing can be submitted. Null for none.",
).nullable();
export const publishedField = z
  .boolean()
  .meta({ description: "Whether students can see the assignment and submit." });

export const textAnswerLengthMax = 100_000;
export const receiptLengthMax = 20_000;
export const textAnswerField = z
  .string()
  .max(textAnswerLengthMax)
  .meta({ description: "The answer, in plain text or Markdown." });
export const draftVersionField = z.int().min(0).meta({
  description:
    "The version of the draft you last read, or 0 if there is none yet. The request fails if the draft has changed since.",
});
export const seenLatePercentField = z.int().min(0).max(100).nullable().optional().meta({
  description:
    "The late deduction you know about, as a percentage. Null if you expect to be on time. If it's later or costs more by now, nothing is submitted.",
});
export const extensionReasonLengthMax = 2_000;
export const extraAttemptsMax = 50;
/** People named in a preview of dates. It counts everyone. */
export const namesInPreviewMax = 20;
export const extensionIdField = idField("the extension");
export const extensionReasonField = z
  .string()
  .max(extensionReasonLengthMax)
  .meta({ description: "The reason. Only people who teach the course can see it." });
export const draftFileIdField = idField("the file in your draft");
export const receiptTextField = z
  .string()
  .min(1)
  .max(receiptLengthMax)
  .meta({ description: "The full text of the receipt, including the signature." });

export const pointsField = z
  .number()
  .min(0)
  .max(pointsMaxMax)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: "From 0 to the assignment's maximum points, with at most two decimals." });
export const pointsMaxField = z
  .number()
  .min(0)
  .max(pointsMaxMax)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: `The maximum points, up to ${pointsMaxMax}, with at most two decimals.` });
export const feedbackField = z
  .string()
  .max(feedbackLengthMax)
  .meta({ description: "Feedback for the student, in plain text or Markdown." });

/** No deduction, a percentage per started day, or one percentage. */
export const LatePolicyKind = z.enum(["none", "per_day", "fixed"]).meta({ id: "LatePolicyKind" });
export type LatePolicyKind = z.output<typeof LatePolicyKind>;
/** How long students can submit a new attempt. */
export const Resubmission = z.enum(["until_graded", "after_release"]).meta({ id: "Resubmission" });
export type Resubmission = z.output<typeof Resubmission>;
/** How long students can withdraw a submission. */
export const Withdrawal = z.enum(["never", "until_due", "until_graded"]).meta({ id: "Withdrawal" });
export type Withdrawal = z.output<typeof Withdrawal>;

export const submissionKinds = Object.keys(fileKinds) as [FileKindName, ...FileKindName[]];
export const SubmissionKind = z.enum(submissionKinds).meta({ id: "SubmissionKind" });

const endingField = z
  .string()
  .max(endingLengthMax)
  .regex(/^[a-z0-9][a-z0-9+_-]*$/, "Use only lowercase letters and digits, without the dot: py.");
const percentField = (what: string) =>
  z
    .int()
    .min(0)
    .max(100)
    .meta({ description: `${what}, 0 to 100.` });

/** Files per description. */
export const attachmentsMax = 20;
export const attachmentBytesMax = 512 * 1024 ** 2;

export const Attachment = z
  .object({
    attachmentId: z.string(),
    file: FileReference,
    version: z.int().meta({ description: "Starts at 1 and increases when the file is replaced." }),
    addedAt: z.int().meta({ description: "When this version was added, milliseconds UTC." }),
  })
  .meta({ id: "AssignmentAttachment" });
export type Attachment = z.output<typeof Attachment>;

/** The settings of an assignment. */
const settingsFields = {
  title: titleField,
  instructions: instructionsField,
  pointsMax: pointsMaxField,
  availableFrom: availableFromField,
  dueAt: dueAtField,
  untilAt: untilAtField,
  latePolicy: LatePolicyKind,
  latePercent: percentField("The percentage deducted for late submissions, per day or once"),
  lateFloorPercent: percentField("With `per_day`: the percentage that is never deducted"),
  acceptedKinds: z.array(SubmissionKind).max(submissionKinds.length).meta({
    description:
      "The types of files that students can submit. If this and the file extensions are empty, all files are accepted.",
  }),
  acceptedEndings: z.array(endingField).max(endingsMax).meta({
    description: "Other file extensions that students can submit, without the dot: py, ipynb.",
  }),
  fileBytesMax: z.int().min(1).max(submissionBytesMax).meta({
    description: "The maximum size of a file, in bytes.",
  }),
  filesMax: z
    .int()
    .min(0)
    .max(filesMax)
    .meta({
      description: `The maximum number of files per attempt, up to ${filesMax}. 0 for text only.`,
    }),
  acceptsText: z.boolean().meta({ description: "Whether students can submit text." }),
  attemptsMax: z.int().min(1).max(attemptsMax).nullable().meta({
    description: "The maximum number of attempts. Null for unlimited.",
  }),
  resubmission: Resubmission,
  withdrawal: Withdrawal,
  groupSetId: idField(
    "the group set that submit together, or null if students submit individually",
  ).nullable(),
  isAnonymous: z.boolean().meta({
    description: "Whether names are hidden from graders until grades are released.",
  }),
} as const;
/** For a new assignment. Missing fields get the most common values. */
export const newSettingsFields = {
  ...settingsFields,
  instructions: settingsFields.instructions.default(""),
  availableFrom: settingsFields.availableFrom.default(null),
  dueAt: settingsFields.dueAt.default(null),
  untilAt: settingsFields.untilAt.default(null),
  latePolicy: LatePolicyKind.default("none"),
  latePercent: settingsFields.latePercent.default(0),
  lateFloorPercent: settingsFields.lateFloorPercent.default(0),
  acceptedKinds: settingsFields.acceptedKinds.default([]),
  acceptedEndings: settingsFields.acceptedEndings.default([]),
  fileBytesMax: settingsFields.fileBytesMax.default(submissionBytesMax),
  filesMax: settingsFields.filesMax.default(1),
  acceptsText: settingsFields.acceptsText.default(false),
  attemptsMax: settingsFields.attemptsMax.default(null),
  resubmission: Resubmission.default("until_graded"),
  withdrawal: Withdrawal.default("until_graded"),
  groupSetId: settingsFields.groupSetId.default(null),
  isAnonymous: settingsFields.isAnonymous.default(false),
} as const;
/** For a change. Missing fields stay as they are. */
export const changedSettingsFields = z.object(settingsFields).partial().shape;
export type SettingsInput = z.output<z.ZodObject<typeof settingsFields>>;

export const AssignmentState = z.enum(["draft", "published"]).meta({ id: "AssignmentState" });
export type AssignmentState = z.output<typeof AssignmentState>;

/** Filters for the list of assignments: by the student's state, or for instructors by what there is to do. */
export const AssignmentFilter = z
  .enum(["all", "to_do", "handed_in", "graded", "missing", "to_grade", "unpublished"])
  .meta({ id: "AssignmentFilter" });
export const AssignmentSort = z.enum(["due", "newest", "title"]).meta({ id: "AssignmentSort" });

export const MyState = z
  .object({
    state: WorkState,
    dueAt: z.int().nullable().meta({ description: "Your due date, in milliseconds UTC." }),
    untilAt: z.int().nullable(),
    isOwnDate: z.boolean().meta({ description: "Whether you have an extension." }),
    hasDraft: z.boolean(),
    receivedAt: z.int().nullable().meta({ description: "When you last submitted. Null if you haven't." }),
    isLate: z.boolean().meta({ description: "Whether your submission is late." }),
  })
  .meta({ id: "MyState" });
export type MyState = z.output<typeof MyState>;

/** Counts for an assignment, in students or groups. */
export const WorkCounts = z
  .object({
    expected: z.int().meta({ description: "The number of students, or of groups with members." }),
    handedIn: z.int(),
    late: z.int().meta({ description: "The number of late submissions, by each student's own due date." }),
    toGrade: z.int().meta({ description: "The number of submissions whose latest attempt has no grade." }),
    missing: z.int().meta({
      description: "The number of students or groups who missed their due date and haven't submitted.",
    }),
  })
  .meta({ id: "WorkCounts" });
export type WorkCounts = z.output<typeof WorkCounts>;

export const Assignment = z
  .object({
    assignmentId: z.string(),
    courseId: z.string(),
    title: z.string(),
    instructions: z.string(),
    pointsMax: z.number(),
    dueAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is no due date." }),
    isPastDue: z.boolean().meta({ description: "Whether a submission would be late now." }),
    state: AssignmentState,
    version: z.int(),
    createdAt: z.int().meta({ description: "Milliseconds UTC." }),
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
    availableFrom: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null if it's available as soon as it's published." }),
    untilAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if it never closes." }),
    latePolicy: LatePolicyKind,
    latePercent: z.int(),
    lateFloorPercent: z.int(),
    acceptedKinds: z.array(SubmissionKind),
    acceptedEndings: z.array(z.string()),
    fileBytesMax: z.int(),
    filesMax: z.int(),
    acceptsText: z.boolean(),
    attemptsMax: z.int().nullable(),
    resubmission: Resubmission,
    withdrawal: Withdrawal,
    groupSetId: z.string().nullable(),
    isAnonymous: z.boolean(),
    timeZone: z.string().meta({ description: "The course's time zone, which applies to its dates." }),
    mine: MyState.nullable().meta({
      description: "Your own progress. Null if you don't submit work, and in responses to changes.",
    }),
    counts: WorkCounts.nullable().meta({
      description:
        "A summary of the submissions, for people who teach the course. Otherwise null, also in responses to changes.",
    }),
    attachments: z.array(Attachment).meta({
      description: "The files of the description. Only when you request a single assignment.",
    }),
  })
  .meta({ id: "Assignment" });
export type Assignment = z.output<typeof Assignment>;

/** An extension as instructors see it. */
export const Extension = z
  .object({
    extensionId: z.string(),
    assignmentId: z.string(),
    studentId: z.string().nullable(),
    groupId: z.string().nullable(),
    name: z.string().meta({ description: "The name of the student or group." }),
    dueAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null if the assignment's own date applies." }),
    untilAt: z.int().nullable(),
    extraAttempts: z.int(),
    reason: z.string(),
    version: z.int(),
    updatedBy: PersonName,
    updatedAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "Extension" });
export type Extension = z.output<typeof Extension>;

/** Proof of what was submitted, and when. */
export const SubmissionReceipt = z
  .object({
    submissionId: z.string(),
    assignmentId: z.string(),
    attempt: z.int().meta({ description: "1 for the first attempt, 2 for the second, and so on." }),
    fileName: z
      .string()
      .meta({ description: "The name of the first file. Empty if only text was submitted." }),
    bytes: z.int(),
    sha256: z.string().meta({ description: "The SHA-256 hash of the received file, to compare with yours." }),
    receivedAt: z.int().meta({ description: "Milliseconds UTC." }),
    late: z.boolean().meta({ description: "Whether the attempt was late when it arrived." }),
    files: z.array(FileReference),
    textSha256: z
      .string()
      .nullable()
      .meta({ description: "The SHA-256 hash of the text in UTF-8. Null if there is no text." }),
    receipt: z.string().meta({
      description: "A receipt signed by the school. Check it with `assignments.verifyReceipt`.",
    }),
  })
  .meta({ id: "SubmissionReceipt" });
export type SubmissionReceipt = z.output<typeof SubmissionReceipt>;

export const SubmissionAttempt = z
  .object({
    attempt: z.int(),
    file: FileReference.nullable().meta({
      description: "The first file. Null if only text was submitted.",
    }),
    receivedAt: z.int().meta({ description: "Milliseconds UTC." }),
    late: z.boolean().meta({ description: "Whether the attempt is late by your current due date." }),
    files: z.array(FileReference),
    text: z.string().nullable().meta({ description: "The submitted text. Null if there is none." }),
    handedInBy: PersonName,
    withdrawnAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null unless the submission was withdrawn." }),
    receipt: z.string().nullable().meta({
      description: "The signed receipt. Null for attempts from before receipts existed.",
    }),
  })
  .meta({ id: "SubmissionAttempt" });
export type SubmissionAttempt = z.output<typeof SubmissionAttempt>;

/** What the student is about to submit. */
export const Draft = z
  .object({
    text: z.string(),
    files: z.array(z.object({ fileId: z.string(), file: FileReference }).meta({ id: "DraftFile" })),
    version: z.int().meta({ description: "Increases with every change. 0 if there is no draft yet." }),
    savedAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is no draft yet." }),
  })
  .meta({ id: "Draft" });
export type Draft = z.output<typeof Draft>;

export const SubmissionWindow = z
  .enum(["upcoming", "open", "late", "closed"])
  .meta({ id: "SubmissionWindow" });

/** The dates and attempts that apply to the student, including an extension. */
export const MyTerms = z
  .object({
    availableFrom: z.int().nullable(),
    dueAt: z.int().nullable(),
    untilAt: z.int().nullable(),
    isOwnDate: z.boolean().meta({ description: "Whether you have an extension." }),
    attemptsUsed: z.int(),
    attemptsMax: z.int().nullable().meta({ description: "Null for unlimited." }),
    window: SubmissionWindow,
    latePercentNow: z.int().meta({
      description: "The percentage deducted if you submit now. 0 if you're on time.",
    }),
    mayHandIn: z.boolean(),
    whyNot: z.string().nullable().meta({ description: "Why you can't submit. Null if you can." }),
    mayWithdraw: z.boolean().meta({ description: "Whether you can withdraw your submission." }),
    members: z
      .array(PersonName)
      .meta({ description: "The people the submission counts for: you, or your group." }),
  })
  .meta({ id: "MyTerms" });
export type MyTerms = z.output<typeof MyTerms>;

export const Grade = z
  .object({
    points: z.number(),
    pointsMax: z.number(),
    feedback: z.string(),
    attempt: z.int().meta({ description: "The attempt that was graded." }),
    gradedBy: PersonName,
    gradedAt: z.int().meta({ description: "Milliseconds UTC." }),
    releasedAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null until the student can see it." }),
    rawPoints: z.number().meta({ description: "The points before the late deduction." }),
    latePercent: z.int().meta({ description: "The late deduction, as a percentage." }),
    lateDueAt: z.int().nullable().meta({
      description: "The student's due date, in milliseconds UTC. Null if there is no late deduction.",
    }),
    levels: z
      .array(ChosenLevel)
      .meta({ description: "The selected levels of the rubric. Empty if the grade was given in points." }),
    feedbackFiles: z.array(FeedbackFile).meta({ description: "Files returned with the submission." }),
  })
  .meta({ id: "Grade" });
export type Grade = z.output<typeof Grade>;

/** A student's own work for an assignment. Doesn't mention a grade before its release. */
export const MySubmission = z
  .object({
    submissionId: z.string(),
    assignmentId: z.string(),
    attempts: z.array(SubmissionAttempt).meta({ description: "Newest first." }),
    grade: Grade.nullable().meta({ description: "Null until the grade is released." }),
    isHandedIn: z
      .boolean()
      .meta({ description: "Whether the latest attempt counts. False if it was withdrawn." }),
    appeals: z.array(Appeal).meta({ description: "Your regrade requests, newest first." }),
    appealUntil: z.int().nullable().meta({
      description: "Until when you can request a regrade, in milliseconds UTC. Null if you can't.",
    }),
  })
  .meta({ id: "MySubmission" });
export type MySubmission = z.output<typeof MySubmission>;

/** A student's state as an observer sees it. */
export const ObservedWork = z
  .object({
    assignmentId: z.string(),
    title: z.string(),
    pointsMax: z.number(),
    state: WorkState,
    dueAt: z.int().nullable().meta({ description: "The student's due date, in milliseconds UTC." }),
    untilAt: z.int().nullable().meta({ description: "The student's closing date, in milliseconds UTC." }),
    isOwnDate: z.boolean().meta({ description: "Whether the student has an extension." }),
    receivedAt: z
      .int()
      .nullable()
      .meta({ description: "When the student last submitted. Null if they haven't." }),
    isLate: z.boolean().meta({ description: "Whether the submission is late." }),
    grade: Grade.nullable().meta({ description: "Null until the grade is released." }),
  })
  .meta({ id: "ObservedWork" });

/** A student's work as graders see it. */
export const SubmittedWork = z
  .object({
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    attempt: z.int().meta({ description: "Always 1 while names are hidden." }),
    file: FileReference.nullable().meta({
      description: "The first file. Null if only text was submitted.",
    }),
    receivedAt: z.int().meta({
      description: "Milliseconds UTC. 0 while names are hidden, because the time could reveal the student.",
    }),
    late: z.boolean().meta({ description: "Always false while names are hidden." }),
    grade: Grade.nullable(),
    version: z.int().meta({
      description: "Changes with each attempt and each change of the grade. Send it when you grade.",
    }),
    files: z.array(FileReference),
    text: z.string().nullable().meta({ description: "The submitted text. Null if there is none." }),
    dueAt: z.int().nullable().meta({ description: "The student's due date, in milliseconds UTC." }),
    groupId: z.string().nullable(),
    members: z.array(PersonName).meta({
      description:
        "The people the submission counts for: the student, or the group. Only one while names are hidden.",
    }),
  })
  .meta({ id: "SubmittedWork" });
export type SubmittedWork = z.output<typeof SubmittedWork>;

export const SubmittedAssignment = z
  .object({
    assignment: Assignment,
    blobs: z
      .record(z.string(), SubmittedWork)
      .meta({ description: "Each student's latest submission, ordered by student id." }),
    nextCursor: z.string().nullable(),
  })
  .meta({ id: "SubmittedAssignment" });

export const GradeEntry = z
  .object({
    assignmentId: z.string(),
    assignmentTitle: z.string(),
    submissionId: z.string(),
    studentId: z.string(),
    studentName: z.string(),
    grade: Grade,
  })
  .meta({ id: "GradeEntry" });
export type GradeEntry = z.output<typeof GradeEntry>;
