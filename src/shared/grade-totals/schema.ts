/** The API's types that totals are calculated with. Code that also runs in the browser only imports them as types, so that pages don't load Zod. */

import { z } from "zod";

const ranksMax = 20;
export const pointsMax = 10_000;

const twoDecimals = (value: number) => Math.abs(value * 100 - Math.round(value * 100)) < 1e-6;
export const pointsField = z.number().min(0).max(pointsMax).refine(twoDecimals, "Use at most two decimals.");
export const percentField = z.number().min(0).max(1_000).refine(twoDecimals, "Use at most two decimals.");

const totalMethods = ["points", "weighted"] as const;
export const TotalMethod = z.enum(totalMethods).meta({
  id: "TotalMethod",
  description: "How the total is calculated: from all points, or from weighted categories.",
});
export type TotalMethod = z.output<typeof TotalMethod>;

export const MissingPolicy = z.enum(["ignored", "zero"]).meta({
  id: "MissingPolicy",
  description: "How missing work counts after its due date.",
});
export type MissingPolicy = z.output<typeof MissingPolicy>;

export const rankWeightsField = z
  .array(percentField)
  .max(ranksMax)
  .refine(([best]) => best !== 0, "Give the best grade a weight above 0.")
  .meta({
    description:
      "If categories are weighted: the relative weights of its grades, from each student's best down. The last is also for all further grades.",
  });

const percentagePoints = z.number().min(0).max(100).refine(twoDecimals, "Use at most two decimals.");

export const AbsenceRule = z
  .strictObject({
    allowed: z.int().min(0).max(365).meta({ description: "The absences that cost nothing." }),
    deductionEach: percentagePoints.meta({
      description: "The percentage points that each further one costs.",
    }),
    deductionMax: percentagePoints
      .nullable()
      .default(null)
      .meta({ description: "The most that they cost together. Null for no limit." }),
  })
  .meta({ id: "AbsenceRule" });
export type AbsenceRule = z.output<typeof AbsenceRule>;

export const GradeCategory = z
  .object({
    categoryId: z.string(),
    title: z.string(),
    weight: z.number().meta({ description: "The percentage of the total, if categories are weighted." }),
    dropLowest: z.int().meta({
      description: "The number of grades to drop, chosen so that the student gets the best total.",
    }),
    rankWeights: rankWeightsField.optional(),
  })
  .meta({ id: "GradeCategory" });
export type GradeCategory = z.output<typeof GradeCategory>;

export const GradeCurve = z
  .strictObject({
    method: z.enum(["add", "multiply"]).meta({ id: "GradeCurveMethod" }),
    amount: z.number().min(-pointsMax).max(pointsMax).meta({
      description: "The points to add to each grade, or the factor to multiply it by.",
    }),
    isCapped: z.boolean().meta({ description: "Whether it raises no grade above the column's maximum." }),
  })
  .meta({ id: "GradeCurve" });
export type GradeCurve = z.output<typeof GradeCurve>;

const cellFates = [
  "counted",
  "dropped",
  "excused",
  "ungraded",
  "missing_ignored",
  "missing_counted",
  "weightless",
  "extra_alone",
  "left_out",
  "made_up",
  "replaced",
] as const;
const CellFate = z.enum(cellFates).meta({
  id: "CellFate",
  description:
    "How a grade counts toward the total, and why. `made_up`: a make-up counts instead. `replaced`: it counts with the better percentage of other work.",
});

/** Left out if it's false, because a large gradebook has 100,000 cells. */
const mark = z.boolean().optional();

export const LockReason = z.enum(["deduction", "late_days", "team", "review"]).meta({
  id: "GradeLockReason",
  description:
    "`deduction`: the dates or the late policy changed after grading. `late_days`: they were spent on other work. `team`: the student changed groups. `review`: they missed the peer review of work that was excused or graded by hand.",
});

export const GradeCell = z
  .object({
    columnId: z.string(),
    points: z.number().nullable().meta({ description: "Null if there is no grade, or you can't see it." }),
    isOverride: z.boolean().meta({
      description: "Whether the grade was set in the gradebook and overrides the assignment's grade.",
    }),
    isReleased: z.boolean().meta({ description: "Whether the student can see it." }),
    isMissing: z.boolean(),
    isExcused: z.boolean(),
    isUnassigned: z
      .boolean()
      .optional()
      .meta({ description: "True if the work is for other students, and has no grade." }),
    isToGrade: mark.meta({
      description: "True if submitted work waits for a grade. For a student, also for its release.",
    }),
    isZeroForMissing: mark.meta({
      description: "True for a 0 that only counts while the work is missing. It isn't curved.",
    }),
    lock: LockReason.optional().meta({
      description:
        "For staff: why the result is locked, so that it doesn't follow dates and rules. See `grades.unlockGrades`.",
    }),
    hasNoPaper: mark.meta({
      description: "For staff: true if their date for an exam on paper has passed, and they have no paper.",
    }),
    isLate: mark.meta({ description: "True if the work was submitted late." }),
    isOwed: mark.meta({
      description: "True if there is neither work nor a grade yet, although there should be in the end.",
    }),
    isOptional: mark.meta({
      description: "True for a make-up for the whole class that the student hasn't taken.",
    }),
    hasHiddenMakeUp: mark.meta({
      description:
        "True if a make-up replaces it, and the student can't see that column yet. Then neither counts.",
    }),
    lateDays: z.int().optional().meta({ description: "The late days spent on it, if any." }),
    curvedPoints: z
      .number()
      .optional()
      .meta({ description: "What counts instead of `points`, if the column is curved." }),
    earlierPointsMax: z.number().optional().meta({
      description:
        "The maximum when the grade was entered in the gradebook, if the column has another one now.",
    }),
    replacedBy: z.string().optional().meta({ description: "The column whose grade counts instead, if any." }),
    countsAs: z
      .object({ points: z.number(), pointsMax: z.number() })
      .meta({ id: "CountedPoints" })
      .optional()
      .meta({ description: "For a replaced grade, and for a make-up whose original has another maximum." }),
    rankShare: z
      .number()
      .optional()
      .meta({ description: "Its percentage of its category, if that weights grades by rank." }),
    fate: CellFate,
    version: z
      .int()
      .meta({ description: "Increases with each change in the gradebook. 1 before the first." }),
  })
  .meta({ id: "GradeCell" });
export type GradeCell = z.output<typeof GradeCell>;

const CategoryTotal = z
  .object({
    categoryId: z.string().nullable(),
    points: z.number(),
    pointsMax: z.number(),
    percent: z.number().nullable(),
    share: z.number().meta({ description: "The percentage of the total." }),
  })
  .meta({ id: "CategoryTotal" });

export const CourseGrade = z
  .object({
    percent: z.number().nullable().meta({ description: "Null if nothing counts yet." }),
    letter: z.string().nullable(),
  })
  .meta({ id: "CourseGrade" });
export type CourseGrade = z.output<typeof CourseGrade>;

const AbsenceDeduction = z
  .object({
    count: z.int().meta({ description: "The absences that weren't excused." }),
    deduction: z.number().meta({ description: "In percentage points." }),
    percentBefore: z.number().nullable().meta({ description: "The total without the deduction." }),
  })
  .meta({ id: "AbsenceDeduction" });

export const GradeTotal = z
  .object({
    ...CourseGrade.shape,
    categories: z.array(CategoryTotal),
    absences: AbsenceDeduction.optional().meta({ description: "Only if absences lower the total." }),
    calculated: CourseGrade.nullable().meta({
      description: "What the grades come to, if an instructor has overridden that. Otherwise null.",
    }),
    ifNothingMore: CourseGrade.meta({
      description: "The calculated grade if nothing more is submitted. What is owed counts as 0.",
    }),
  })
  .meta({ id: "GradeTotal" });
export type GradeTotal = z.output<typeof GradeTotal>;
