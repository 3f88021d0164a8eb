/** The API's types for grades, and all limits. */

import { z } from "zod";
import { pathField, subjectKindField } from "#contributions/subject.ts";
import { personField } from "#kernel/access/person-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import {
  AbsenceRule,
  CourseGrade,
  GradeCategory,
  GradeCell,
  GradeCurve,
  GradeTotal,
  MissingPolicy,
  percentField,
  TotalMethod,
} from "#shared/grade-totals/schema.ts";
import { Replacement } from "#slices/activities/api.ts";
import { CourseName, idField, PersonName } from "#slices/courses/api.ts";

export const categoriesMax = 20;
export const manualColumnsMax = 100;
export const charactersMax = 20;
export const dropLowestMax = 50;
export const titleLengthMax = 120;
export const reasonLengthMax = 500;
/** Cells per call. */
export const cellsPerCallMax = 100;

export const categoryIdField = idField("the category");
export const columnIdField = idField("the column, for an assignment or one that was added to the gradebook");
export const studentIdField = personField("the student");
export const titleField = lineField(titleLengthMax, "The name.");

export const Letter = z
  .object({
    letter: lineField(10, "The letter grade, such as A, pass or 1.3."),
    from: percentField.meta({ description: "The lowest percentage for this letter." }),
  })
  .meta({ id: "Letter" });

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
