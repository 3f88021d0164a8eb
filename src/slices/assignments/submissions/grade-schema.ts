/** The grade of a submission in the API. */

import { z } from "zod";
import { GradeSteps, latePointsField } from "#slices/activities/api.ts";
import { PersonName } from "#slices/courses/api.ts";
import { ChosenLevel, deductionFields } from "#slices/grading/api.ts";
import { FeedbackFile } from "../grading/grading-schema.ts";

const AttemptGrade = z
  .object({
    attempt: z.int(),
    rawPoints: z.number(),
    latePercent: z.int(),
    latePoints: latePointsField,
    points: z.number().meta({ description: "After its late deduction." }),
    feedback: z.string(),
  })
  .meta({ id: "AttemptGrade" });

export const Grade = z
  .object({
    points: z.number().meta({
      description:
        "The points of the attempt that counts, after its late deduction. `steps` goes on to the gradebook.",
    }),
    pointsMax: z.number(),
    feedback: z.string(),
    attempt: z
      .int()
      .meta({ description: "The attempt that the feedback, the levels and the deductions are for." }),
    gradedBy: PersonName,
    gradedAt: z.int().meta({ description: "Milliseconds UTC." }),
    releasedAt: z
      .int()
      .nullable()
      .meta({ description: "Milliseconds UTC. Null until the student can see it." }),
    rawPoints: z.number().meta({ description: "The points of that attempt before its late deduction." }),
    latePercent: z.int().meta({ description: "Its late deduction after late days, as a percentage." }),
    latePoints: latePointsField,
    lateDueAt: z.int().nullable().meta({
      description: "The student's due date, in milliseconds UTC. Null if there is no late deduction.",
    }),
    levels: z
      .array(ChosenLevel)
      .meta({ description: "The selected levels of the rubric. Empty if the grade was given in points." }),
    feedbackFiles: z.array(FeedbackFile).meta({ description: "Files returned with the submission." }),
    ...deductionFields,
    testPoints: z
      .number()
      .nullable()
      .meta({ description: "The part of `startPoints` that is from tests. Null for none." }),
    lateDays: z.int().meta({ description: "The late days that this work has taken." }),
    isLateWaived: z.boolean(),
    isAdjusted: z.boolean().meta({
      description:
        "Whether this member got other points than their group, whose levels and deductions these are.",
    }),
    countedAttempt: z.int(),
    isChosen: z.boolean().meta({ description: "Whether staff have chosen the attempt that counts." }),
    attempts: z
      .array(AttemptGrade)
      .meta({ description: "All that have points, oldest first. Empty while names are hidden." }),
    enteredPoints: z
      .number()
      .nullable()
      .meta({ description: "A grade that was entered in the gradebook, and counts instead." }),
    testsByHand: z
      .object({ points: z.number(), pointsMax: z.number() })
      .meta({ id: "TestsByHand" })
      .nullable()
      .meta({ description: "What the grader gave in place of the tests' score. Null if the score counts." }),
    extraPoints: z.number().meta({ description: "What the grader added on top, or took if it's negative." }),
    steps: GradeSteps.nullable().meta({ description: "Null while names are hidden, or the column is." }),
  })
  .meta({ id: "Grade" });
export type Grade = z.output<typeof Grade>;
