/** The API's types and limits for what instructors can set for an assignment. */

import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { type FileKindName, fileKinds } from "#kernel/files/file-kinds.ts";
import { CountedAttempt, LateSettings } from "#slices/activities/api.ts";
import { idField } from "#slices/courses/api.ts";
import { hasTwoDecimals } from "#slices/grading/api.ts";

const titleLengthMax = 200;
export const instructionsLengthMax = 20_000;
export const pointsMaxMax = 10_000;
/** Attempts per student and assignment, whatever the assignment allows. Withdrawn attempts count too. */
export const attemptsMax = 200;
/** Files per attempt. */
const filesMax = 20;
const endingsMax = 30;
const endingLengthMax = 16;
/** The largest file that a student can submit. The blob store may allow less. */
const submissionBytesMax = 2 * 1024 ** 3;
const titleField = lineField(titleLengthMax, "The title of the assignment.");
const instructionsField = z
  .string()
  .max(instructionsLengthMax)
  .meta({ description: "The instructions, in plain text or Markdown." });
const availableFromField = instantField(
  "start",
  "When students can see the assignment and submit. Null for as soon as it's published.",
).nullable();
export const dueAtField = instantField(
  "end",
  "The due date. Later submissions are accepted, but late. Null for none.",
).nullable();
const untilAtField = instantField(
  "end",
  "The closing date. After this, nothing can be submitted. Null for none.",
).nullable();
export const publishedField = z
  .boolean()
  .meta({ description: "Whether students can see the assignment and submit." });

export const pointsMaxField = z
  .number()
  .min(0)
  .max(pointsMaxMax)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: `The maximum points, up to ${pointsMaxMax}, with at most two decimals.` });
/** How long students can submit a new attempt. */
export const Resubmission = z.enum(["until_graded", "after_release"]).meta({ id: "Resubmission" });
export type Resubmission = z.output<typeof Resubmission>;
/** How long students can withdraw a submission. */
export const Withdrawal = z.enum(["never", "until_due", "until_graded"]).meta({ id: "Withdrawal" });
export type Withdrawal = z.output<typeof Withdrawal>;

const submissionKinds = Object.keys(fileKinds) as [FileKindName, ...FileKindName[]];
export const SubmissionKind = z.enum(submissionKinds).meta({ id: "SubmissionKind" });

const endingField = z
  .string()
  .max(endingLengthMax)
  .regex(/^[a-z0-9][a-z0-9+_-]*$/, "Use only lowercase letters and digits, without the dot: py.");

/** The settings of an assignment. */
const settingsFields = {
  title: titleField,
  instructions: instructionsField,
  pointsMax: pointsMaxField,
  availableFrom: availableFromField,
  dueAt: dueAtField,
  untilAt: untilAtField,
  ...LateSettings.shape,
  countedAttempt: CountedAttempt,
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
  latePolicy: settingsFields.latePolicy.default("none"),
  countedAttempt: CountedAttempt.default("best"),
  latePercent: settingsFields.latePercent.default(0),
  lateFloorPercent: settingsFields.lateFloorPercent.default(0),
  lateUnit: settingsFields.lateUnit.default("percent_of_grade"),
  latePoints: settingsFields.latePoints.default(0),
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
