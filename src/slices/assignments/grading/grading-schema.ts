/** The API's types for grading (rubrics, grades, releases, regrade requests), and all limits. */
import { z } from "zod";
import { minuteMs } from "#base/time-units.ts";
import { FileReference } from "#kernel/files/held-blobs.ts";
import { PersonName } from "#slices/courses/api.ts";
import {
  AppliedDeduction,
  ChosenLevel,
  deductionFields,
  RegradeThread,
  RubricCriterion,
} from "#slices/grading/api.ts";

/** Feedback files per submission. */
export const feedbackFilesMax = 10;
/** First or second graders of an assignment. */
export const gradersMax = 50;
/** Comments that one grader can save. */
export const commentsMax = 300;
export const commentLengthMax = 2_000;
/** Group members with different points, in one call. */
export const adjustmentsMax = 50;
/** How long a release can be undone without a reason. */
export const undoMs = 10 * minuteMs;
export const searchLengthMax = 100;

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
    extraPoints: z.number(),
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
