/** The API's types for grading (rubrics, grades, releases, regrade requests), and all limits. */
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { idField, PersonName } from "#slices/courses/api.ts";
import { AppliedDeduction, ChosenLevel, deductionFields, hasTwoDecimals } from "#slices/grading/api.ts";

export const criteriaMax = 30;
export const levelsMax = 10;
export const rubricTitleLengthMax = 200;
export const rubricTextLengthMax = 2_000;
const noteLengthMax = 2_000;
const reasonLengthMax = 2_000;
/** Feedback files per submission. */
export const feedbackFilesMax = 10;
/** First or second graders of an assignment. */
export const gradersMax = 50;
/** Comments that one grader can save. */
export const commentsMax = 300;
export const commentLengthMax = 2_000;
export const regradeRequestDaysMax = 365;
/** Group members with different points, in one call. */
export const adjustmentsMax = 50;
/** How long a release can be undone without a reason. */
export const undoMs = 10 * minuteMs;
export const searchLengthMax = 100;

const rubricPointsField = z
  .number()
  .min(0)
  .max(10_000)
  .refine(hasTwoDecimals, "Use at most two decimals.")
  .meta({ description: "The points for this level, with at most two decimals." });

export const CriterionInput = z
  .strictObject({
    criterionId: idField(
      "the previous criterion that this one replaces, so that its grades are kept",
    ).optional(),
    title: lineField(rubricTitleLengthMax, "The criterion, such as Argument."),
    description: z.string().max(rubricTextLengthMax).default(""),
    levels: z
      .array(
        z.strictObject({
          levelId: idField("the previous level that this one replaces").optional(),
          title: lineField(rubricTitleLengthMax, "The name of the level."),
          description: z
            .string()
            .max(rubricTextLengthMax)
            .default("")
            .meta({ description: "What a submission of this level is like." }),
          points: rubricPointsField,
        }),
      )
      .min(1)
      .max(levelsMax),
  })
  .meta({ id: "RubricCriterionInput" });
export type CriterionInput = z.output<typeof CriterionInput>;

const RubricLevel = z
  .object({ levelId: z.string(), title: z.string(), description: z.string(), points: z.number() })
  .meta({ id: "RubricLevel" });
export const RubricCriterion = z
  .object({
    criterionId: z.string(),
    title: z.string(),
    description: z.string(),
    levels: z.array(RubricLevel),
  })
  .meta({ id: "RubricCriterion" });

export const Rubric = z
  .object({
    assignmentId: z.string(),
    version: z.int(),
    state: z.enum(["proposed", "applying", "current", "past"]).meta({ id: "RubricState" }),
    criteria: z.array(RubricCriterion).meta({ description: "Empty if there is no rubric." }),
    pointsMax: z.number().meta({ description: "The total of the best levels, and `testPoints`." }),
    testPoints: z.number().meta({ description: "The points that it leaves to automatic tests." }),
    grades: z.int().meta({
      description: "The number of grades that used the previous rubric when this one was proposed.",
    }),
    gradesDone: z.int().meta({ description: "How many of them were processed so far." }),
    madeBy: PersonName,
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
  })
  .meta({ id: "Rubric" });
export type Rubric = z.output<typeof Rubric>;

export const ChosenLevelInput = z
  .strictObject({
    criterionId: idField("the criterion"),
    levelId: idField("its level"),
    note: z.string().max(noteLengthMax).default(""),
    points: rubricPointsField.optional().meta({
      description: "Points between the criterion's lowest and highest level, instead of this level's.",
    }),
  })
  .meta({ id: "ChosenLevelInput" });

export const FeedbackFile = z
  .object({ feedbackFileId: z.string(), file: FileReference, addedAt: z.int() })
  .meta({ id: "FeedbackFile" });
export type FeedbackFile = z.output<typeof FeedbackFile>;

export const GradingWorkflow = z
  .enum(["single", "double_blind", "second_reads_first"])
  .meta({ id: "GradingWorkflow" });
export type GradingWorkflow = z.output<typeof GradingWorkflow>;
export const GraderPlace = z.enum(["first", "second"]).meta({ id: "GraderPlace" });
export type GraderPlace = z.output<typeof GraderPlace>;

/** The grade of one of two graders, before they agree. */
export const ProvisionalGrade = z
  .object({
    place: GraderPlace,
    grader: PersonName,
    attempt: z.int(),
    points: z.number(),
    levels: z.array(ChosenLevel),
    feedback: z.string(),
    gradedAt: z.int().meta({ description: "Milliseconds UTC." }),
    ...deductionFields,
  })
  .meta({ id: "ProvisionalGrade" });
export type ProvisionalGrade = z.output<typeof ProvisionalGrade>;

const GradeChangeKind = z
  .enum(["graded", "agreed", "rubric", "released", "hidden", "lateness", "scaled"])
  .meta({ id: "GradeChangeKind" });

export const GradeChange = z
  .object({
    kind: GradeChangeKind,
    studentId: z.string(),
    attempt: z.int(),
    pointsBefore: z.number().nullable(),
    points: z.number(),
    rawPoints: z.number(),
    latePercent: z.int(),
    levels: z.array(ChosenLevel),
    feedback: z.string(),
    reason: z.string(),
    changedBy: PersonName,
    changedAt: z.int().meta({ description: "Milliseconds UTC." }),
    deductions: z.array(AppliedDeduction),
  })
  .meta({ id: "GradeChange" });
export type GradeChange = z.output<typeof GradeChange>;

export const GradeRelease = z
  .object({
    releaseId: z.string(),
    kind: z.enum(["release", "hide"]).meta({ id: "GradeReleaseKind" }),
    total: z.int(),
    done: z.int(),
    isFinished: z.boolean(),
    madeBy: PersonName,
    madeAt: z.int().meta({ description: "Milliseconds UTC." }),
    undoUntil: z.int().meta({
      description: "Until when the release can be undone without a reason, in milliseconds UTC.",
    }),
    isUndone: z.boolean(),
  })
  .meta({ id: "GradeRelease" });
export type GradeRelease = z.output<typeof GradeRelease>;

export const RegradeRequestOutcome = z.enum(["changed", "unchanged"]).meta({ id: "RegradeRequestOutcome" });

/** A regrade request with its answer, whatever kind of work it's about. */
export const RegradeThread = z
  .object({
    regradeRequestId: z.string(),
    state: z.enum(["open", "answered"]).meta({ id: "RegradeRequestState" }),
    points: z.number().meta({ description: "The points when the regrade was requested." }),
    reason: z.string(),
    openedAt: z.int().meta({ description: "Milliseconds UTC." }),
    outcome: RegradeRequestOutcome.nullable(),
    answer: z.string(),
    answeredBy: PersonName.nullable(),
    answeredAt: z.int().nullable(),
    isReopened: z.boolean().meta({ description: "Whether the student can request a regrade again." }),
    version: z.int(),
  })
  .meta({ id: "RegradeThread" });
export type RegradeThread = z.output<typeof RegradeThread>;

export const RegradeRequest = RegradeThread.extend({
  submissionId: z.string(),
  studentId: z.string(),
  studentName: z.string(),
}).meta({ id: "RegradeRequest" });
export type RegradeRequest = z.output<typeof RegradeRequest>;

export const GradingSettings = z
  .object({
    assignmentId: z.string(),
    workflow: GradingWorkflow,
    firstGraders: z.array(PersonName),
    secondGraders: z.array(PersonName),
    regradeRequestDays: z.int().nullable(),
    hidesNames: z.boolean().meta({ description: "Whether graders currently see pseudonyms." }),
    namesShownAt: z.int().nullable(),
    namesShownBy: PersonName.nullable(),
    namesShownReason: z.string(),
    version: z.int(),
  })
  .meta({ id: "GradingSettings" });
export type GradingSettings = z.output<typeof GradingSettings>;

export const GradingComment = z
  .object({ commentId: z.string(), text: z.string() })
  .meta({ id: "GradingComment" });

export const reasonField = z
  .string()
  .trim()
  .max(reasonLengthMax)
  .meta({ description: "The reason, for the history." });

/** For the operations that give a grade. */
export const acceptsField = z
  .strictObject({
    regradeRequestId: idField("the regrade request"),
    answer: reasonField.default("").meta({ description: "For the student." }),
  })
  .meta({ id: "AcceptedRegradeRequest", description: "An open regrade request that the new grade accepts." })
  .optional();
