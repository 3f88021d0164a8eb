/** The API's types for grades, and all limits. */

import { z } from "zod";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { personField } from "#kernel/access/person-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { Replacement } from "#slices/activities/api.ts";
import { CourseName, idField, PersonName } from "#slices/courses/api.ts";

export const categoriesMax = 20;
export const manualColumnsMax = 100;
export const charactersMax = 20;
export const dropLowestMax = 50;
const ranksMax = 20;
export const titleLengthMax = 120;
export const pointsMax = 10_000;
export const reasonLengthMax = 500;
/** Cells per call. */
export const cellsPerCallMax = 100;

export const categoryIdField = idField("the category");
export const columnIdField = idField("the column, for an assignment or one that was added to the gradebook");
export const studentIdField = personField("the student");
export const titleField = lineField(titleLengthMax, "The name.");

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

export const Letter = z
  .object({
    letter: lineField(10, "The letter grade, such as A, pass or 1.3."),
    from: percentField.meta({ description: "The lowest percentage for this letter." }),
  })
  .meta({ id: "Letter" });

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

const GradeCategory = z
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

export const GradeColumn = z
  .object({
    columnId: z.string().meta({ description: "The assignment's id. Only for assignments." }),
    assignmentId: z
      .string()
      .nullable()
      .meta({ description: "Null for a column that was added to the gradebook." }),
    title: z.string(),
    categoryId: z.string().nullable(),
    pointsMax: z.number().meta({ description: "0 for extra credit." }),
    dueAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
    posted: z.boolean().meta({
      description:
        "Whether it's on students' Grades page and in their total. A released grade stays on the work's own page, except for papers.",
    }),
    counts: z.boolean().meta({ description: "Whether it counts toward the total." }),
    curve: GradeCurve.nullable(),
    replaces: Replacement.optional().meta({ description: "The other work that it replaces, if any." }),
    hidesNames: z.boolean().meta({
      description: "Whether the assignment is currently graded anonymously. If so, its grades aren't shown.",
    }),
    work: z
      .object({
        kind: subjectKindField,
        isInPerson: z
          .boolean()
          .optional()
          .meta({ description: "True if it's done outside Lyceum, and so is never missing." }),
        path: pathField,
        gradingPath: z.string().meta({ description: "The path of the page where it's graded." }),
      })
      .meta({ id: "ColumnWork" })
      .nullable()
      .meta({ description: "The work that `assignmentId` names. It isn't always an assignment." }),
  })
  .meta({ id: "GradeColumn" });
export type GradeColumn = z.output<typeof GradeColumn>;

export const lateDaysField = z.int().min(0).max(365).meta({
  description: "The days by which each student may submit assignments late in the term, without a deduction.",
});
export const lateDaysEachField = z.int().min(1).max(365).nullable().meta({
  description: "The most late days for one assignment. Null for no limit.",
});

export const GradingScheme = z
  .object({
    method: TotalMethod,
    missing: MissingPolicy,
    letters: z.array(Letter).meta({ description: "Empty if the course has no letter grades." }),
    showsTotal: z.boolean().meta({ description: "Whether students can see their total." }),
    categories: z.array(GradeCategory),
    defaultCategoryId: z
      .string()
      .nullable()
      .meta({ description: "Where work without a category counts. Null unless categories are weighted." }),
    lateDays: lateDaysField,
    lateDaysEach: lateDaysEachField,
    absences: AbsenceRule.optional().meta({ description: "Only if absences lower the total." }),
    version: z.int(),
  })
  .meta({ id: "GradingScheme" });
export type GradingScheme = z.output<typeof GradingScheme>;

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

export const lateDaysLeftField = z
  .int()
  .nullable()
  .meta({ description: "Null if the course has no late days." });

export const GradebookRow = z
  .object({
    student: PersonName,
    cells: z.array(GradeCell),
    total: GradeTotal,
    lateDaysLeft: lateDaysLeftField,
    finalized: CourseGrade.nullable().meta({
      description: "Their grade in the latest record of final grades, or null.",
    }),
  })
  .meta({ id: "GradebookRow" });

export const Gradebook = z.object({
  course: CourseName,
  scheme: GradingScheme,
  columns: z.array(GradeColumn),
});
