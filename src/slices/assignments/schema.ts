/** The API's types and limits for assignments, as people see them in lists and on their page. */

import { z } from "zod";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { CountedAttempt, LateSettings, WorkCounts, WorkState } from "#slices/activities/api.ts";
import { assignedDatesField, idField } from "#slices/courses/api.ts";
import { Resubmission, SubmissionKind, Withdrawal } from "./assignment/settings-schema.ts";

/** Assignments per course. */
export const assignmentsMax = 1_000;
export const assignmentIdField = idField("the assignment");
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

const AssignmentState = z.enum(["draft", "published"]).meta({ id: "AssignmentState" });
export type AssignmentState = z.output<typeof AssignmentState>;

/** Filters for the list of assignments: by the student's state, or for instructors by what there is to do. */
export const AssignmentFilter = z
  .enum(["all", "to_do", "submitted", "graded", "missing", "to_grade", "unpublished"])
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

export const Assignment = z
  .object({
    assignmentId: z.string(),
    courseId: z.string(),
    title: z.string(),
    instructions: z.string(),
    pointsMax: z.number(),
    dueAt: z.int().nullable().meta({ description: "Milliseconds UTC. Null if there is no due date." }),
    assignedDates: assignedDatesField,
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
    ...LateSettings.shape,
    countedAttempt: CountedAttempt,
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
