/** The API's types for the list of submissions. */
import { z } from "zod";
import { GradeSteps, isOverriddenField } from "#slices/activities/api.ts";

export const SubmissionListState = z
  .enum([
    "missing",
    "draft",
    "withdrawn",
    "submitted",
    "one_grade",
    "to_agree",
    "graded",
    "released",
    "replaced",
    "excused",
    "entered",
  ])
  .meta({
    id: "RosterState",
    description:
      "The state of the work. `one_grade` and `to_agree` are for work with two graders. Students see a grade when it's `released`, not when it's `graded`. `replaced`: a group's work that no longer counts for anyone. `entered`: graded in the gradebook, without a submission.",
  });
export type SubmissionListState = z.output<typeof SubmissionListState>;

export const SubmissionListFilter = z
  .enum([
    "all",
    "work",
    "to_grade",
    "late",
    "regrade_request",
    "missing",
    "draft",
    "withdrawn",
    "submitted",
    "one_grade",
    "to_agree",
    "graded",
    "released",
  ])
  .meta({
    id: "RosterFilter",
    description: "`work`: everything that was submitted. `to_grade`: submissions to grade.",
  });
export type SubmissionListFilter = z.output<typeof SubmissionListFilter>;

export const SubmissionListSort = z.enum(["name", "state", "received", "points"]).meta({ id: "RosterSort" });
export type SubmissionListSort = z.output<typeof SubmissionListSort>;

export const SubmissionListLine = z
  .object({
    studentId: z.string(),
    studentName: z.string(),
    submissionId: z.string().nullable().meta({ description: "Null if nothing was submitted." }),
    state: SubmissionListState,
    isLate: z.boolean(),
    isRegrade: z.boolean().meta({ description: "Whether there is a new attempt since the last grade." }),
    hasRegradeRequest: z.boolean().meta({ description: "Whether there is an unanswered regrade request." }),
    isEnrolled: z.boolean().meta({ description: "False if the person has left the course." }),
    members: z.int().meta({
      description: "The number of people the submission counts for. Always 1 while names are hidden.",
    }),
    attempt: z.int().meta({ description: "Always 1 while names are hidden." }),
    receivedAt: z.int().nullable().meta({ description: "Milliseconds UTC." }),
    points: z
      .number()
      .nullable()
      .meta({ description: "The grade that counts. While names are hidden, the points as given." }),
    pointsMax: z.number(),
    isOverridden: isOverriddenField,
    steps: GradeSteps.nullable(),
  })
  .meta({ id: "RosterLine" });
export type SubmissionListLine = z.output<typeof SubmissionListLine>;

export const SubmissionListCounts = z
  .object({
    all: z.int(),
    work: z.int(),
    toGrade: z.int(),
    graded: z.int(),
    partlyGraded: z
      .int()
      .meta({ description: "How many of `toGrade` already have points that a release would show." }),
    released: z.int(),
    missing: z.int(),
    late: z.int(),
    regradeRequests: z.int(),
  })
  .meta({ id: "RosterCounts" });
export type SubmissionListCounts = z.output<typeof SubmissionListCounts>;
