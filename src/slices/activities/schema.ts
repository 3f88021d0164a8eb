/** The API's types and limits for activities. */
import { z } from "zod";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { instantField } from "#kernel/declare/instant-field.ts";
import { assignedDatesField, idField } from "#slices/courses/api.ts";
import { LateSettings, latePointsField } from "./activity/late-settings.ts";

/** The most activities in one course, including those in the trash. */
export const activitiesMax = 5_000;
export const titleLengthMax = 200;

export const activityIdField = idField("the activity");

/** For the operations that create or change graded work. */
export const categoryIdField = idField("its category in the gradebook")
  .nullable()
  .optional()
  .meta({ description: "Its category in the gradebook. With weights, null means the course's default." });

/** The most activities among which one activity can replace the lowest grade. */
const replacedMax = 10;

const ReplacementRule = z.enum(["make_up", "if_better"]).meta({
  id: "ReplacementRule",
  description:
    "`make_up`: for the students who have it, it counts in place of the other work. `if_better`: its percentage also replaces one lower grade.",
});

/** How an activity replaces other work in the total. */
export const Replacement = z
  .strictObject({
    rule: ReplacementRule,
    activityIds: z
      .array(idField("the other work"))
      .min(1, "Choose the work that it replaces.")
      .max(replacedMax)
      .meta({ description: "The original of a make-up, or the work whose lowest grade it can replace." }),
  })
  .refine(
    ({ rule, activityIds }) => rule !== "make_up" || activityIds.length < 2,
    "A make-up has one original.",
  )
  .meta({ id: "Replacement" });
export type Replacement = z.output<typeof Replacement>;

/** For the operations that change graded work. */
export const replacesField = Replacement.nullable()
  .optional()
  .meta({ description: "The other work that it replaces in the total. Null for none." });

export const DateName = z.enum(["opensAt", "dueAt", "closesAt"]).meta({ id: "ActivityDateName" });
export type DateName = z.output<typeof DateName>;

/** Dates in inputs. One that is left out stays as it is, and null removes it. */
export const dateFields = {
  opensAt: instantField("start", "When students can begin.").nullable().optional(),
  dueAt: instantField("end", "When it's due.").nullable().optional(),
  closesAt: instantField("end", "When no more work is accepted.").nullable().optional(),
};

/** How far a student is with an activity. */
export const WorkState = z
  .enum(["upcoming", "to_do", "draft", "submitted", "late", "graded", "missing", "closed", "excused"])
  .meta({
    id: "WorkState",
    description: "`closed` is for work that the student couldn't submit in time, so it isn't missing.",
  });
export type WorkState = z.output<typeof WorkState>;

/** Counts for an activity, in students or groups. */
export const WorkCounts = z
  .object({
    expected: z.int().meta({ description: "The number of students, or of groups with members." }),
    submitted: z.int(),
    late: z.int().meta({
      description:
        "The number of late submissions, by each student's own due date. 0 while names are hidden.",
    }),
    toGrade: z.int().meta({ description: "The number of submissions whose latest attempt has no grade." }),
    toRelease: z
      .int()
      .meta({ description: "The number of graded submissions that wait for an instructor's release." }),
    missing: z.int().meta({
      description:
        "The number of students or groups who missed their due date and haven't submitted. 0 while names are hidden.",
    }),
  })
  .meta({ id: "WorkCounts" });
export type WorkCounts = z.output<typeof WorkCounts>;

const shownDate = (description: string) =>
  z
    .int()
    .nullable()
    .meta({ description: `${description} Milliseconds UTC. Students get their own.` });

export const GradeSteps = z
  .object({
    rawPoints: z
      .number()
      .nullable()
      .meta({ description: "What the work got. Null if it has no grade of its own." }),
    latePercent: z.int(),
    latePoints: latePointsField,
    workPoints: z.number().nullable().meta({ description: "That after the late deduction." }),
    enteredPoints: z
      .number()
      .nullable()
      .meta({ description: "A grade that was entered in the gradebook, and counts instead." }),
    isCurved: z.boolean(),
    points: z.number().meta({ description: "The grade that counts, after all of these steps." }),
  })
  .meta({ id: "GradeSteps", description: "The grade that counts, with the steps that lead to it." });
export type GradeSteps = z.output<typeof GradeSteps>;

const OwnStanding = z
  .object({
    state: WorkState,
    points: z
      .number()
      .nullable()
      .meta({ description: "After any curve. Null until you may see your grade." }),
    latePercent: z.int().meta({ description: "The late deduction that has come off these points." }),
    latePoints: latePointsField,
    isExtended: z.boolean().meta({ description: "Whether you have an extension." }),
    isAdjusted: z.boolean().meta({
      description:
        "Whether `points` were entered or curved in the gradebook, and count instead of the work's own.",
    }),
    isColumnHidden: z
      .boolean()
      .meta({ description: "Whether it's left out of your grades until its column is shown." }),
    isExcused: z.boolean().meta({
      description:
        "Whether you're excused, so that any `points` don't count. False while its column is hidden.",
    }),
    steps: GradeSteps.nullable(),
  })
  .meta({ id: "OwnStanding" });

export const ExtensionPart = z
  .enum(["opensAt", "dueAt", "closesAt", "timeFactor", "extraMinutes", "extraAttempts"])
  .meta({ id: "ExtensionPart" });
export type ExtensionPart = z.output<typeof ExtensionPart>;

const ActivityAbilities = z
  .object({
    dates: z.array(DateName).meta({ description: "The dates that can be set." }),
    extension: z.array(ExtensionPart).meta({ description: "What an extension can give. Empty for nothing." }),
    publish: z.boolean().meta({ description: "Whether it can be a draft." }),
    duplicate: z
      .boolean()
      .meta({ description: "Whether it can be duplicated, or copied to another course." }),
    place: z.boolean().meta({ description: "Whether it can be in a module." }),
    acceptLateWork: z.boolean().meta({ description: "Whether it can have a late policy." }),
  })
  .meta({ id: "ActivityAbilities" });

export const CourseActivity = z
  .object({
    activityId: z.string().meta({ description: "Also its id in the operations of its kind." }),
    courseId: z.string(),
    kind: subjectKindField,
    parentId: z.string().nullable().meta({
      description: "The activity that it belongs to: a peer review's assignment, or a tool grade's link.",
    }),
    title: z.string(),
    path: pathField,
    gradingPath: z.string().meta({ description: "The path of the page where it's graded." }),
    isPublished: z.boolean(),
    isExam: z.boolean(),
    isDiscussion: z.boolean().meta({ description: "Whether it's the assignment of a graded discussion." }),
    isInPerson: z.boolean().meta({ description: "Whether students do it on `dueAt`, outside Lyceum." }),
    isPlaced: z.boolean().meta({ description: "Whether it's in the course's contents." }),
    moduleId: z.string().nullable().meta({ description: "Null outside all modules." }),
    isInHiddenModule: z
      .boolean()
      .meta({ description: "Then students can't see it, even if it's published." }),
    opensAt: shownDate("When it opens."),
    dueAt: shownDate("When it's due. If it accepts nothing late, that's when it closes."),
    closesAt: shownDate("When it closes."),
    assignedDates: assignedDatesField,
    groupSetId: z.string().nullable().meta({ description: "Set if groups submit together." }),
    isGraded: z.boolean().meta({ description: "Whether it has a column in the gradebook." }),
    pointsMax: z.number(),
    categoryId: z.string().nullable().meta({ description: "The category in which it counts." }),
    countsInTotal: z.boolean().meta({ description: "False if it's left out of the total." }),
    ...LateSettings.shape,
    replaces: Replacement.nullable().meta({ description: "Only for people who teach." }),
    suggestedOriginal: z
      .object({ activityId: z.string(), title: z.string() })
      .meta({ id: "SuggestedOriginal" })
      .nullable()
      .meta({
        description:
          "For people who teach: the work that this is a duplicate of, if some students have both. Setting `replaces`, even to null, clears it.",
      }),
    can: ActivityAbilities,
    mine: OwnStanding.nullable().meta({ description: "Only for students." }),
    counts: WorkCounts.nullable().meta({
      description: "Only for people who teach, and if students submit it.",
    }),
    deletedAt: z.int().nullable().meta({ description: "When it was moved to the trash. Milliseconds UTC." }),
    timeZone: z.string().meta({ description: "The course's." }),
    version: z.int(),
  })
  .meta({ id: "CourseActivity" });
export type CourseActivity = z.output<typeof CourseActivity>;
