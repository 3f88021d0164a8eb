/** The API's types and limits for what instructors can set for a quiz. */

import { z } from "zod";
import { instantField } from "#kernel/declare/instant-field.ts";
import { lineField } from "#kernel/declare/line-field.ts";
import { minutesMax } from "#slices/activities/api.ts";
import { regradeRequestDaysMax, regradeRequestDaysUsual } from "#slices/grading/api.ts";

/** Attempts per student and quiz, whatever the quiz allows. */
export const attemptsMax = 100;
export const instructionsLengthMax = 20_000;
export const passwordLengthMax = 100;

const FeedbackMode = z.enum(["deferred", "immediate", "interactive"]).meta({
  id: "QuizFeedbackMode",
  description:
    "`deferred`: no feedback during an attempt. `immediate`: students check each answer once. `interactive`: they can try again.",
});
const GradeMethod = z
  .enum(["highest", "latest", "first", "average"])
  .meta({ id: "QuizGradeMethod", description: "Which of several attempts counts." });
const ReviewTime = z.enum(["after_submit", "after_close", "on_release", "never"]).meta({
  id: "QuizReviewTime",
  description: "`after_close` waits until the quiz has closed for everyone, or the results are released.",
});
export type ReviewTime = z.output<typeof ReviewTime>;

export const QuizSettings = z
  .object({
    title: lineField(200, "The title of the quiz."),
    instructions: z
      .string()
      .max(instructionsLengthMax)
      .meta({ description: "The instructions, in Markdown." }),
    isGraded: z.boolean().meta({ description: "False for a practice quiz, which isn't in the gradebook." }),
    isExam: z.boolean().meta({
      description:
        "An exam is monitored, and closed book by default. If you leave this out, a graded quiz becomes an exam when it first gets a time limit, a password, exam room rules or grades that wait for a release. It stops being one when none of these is left.",
    }),
    opensAt: instantField("start", "When students can start. Null for as soon as it's published.").nullable(),
    closesAt: instantField("end", "When open attempts are submitted. Null for never.").nullable(),
    timeLimitMinutes: z.int().min(1).max(minutesMax).nullable().meta({ description: "Null for no limit." }),
    attemptsMax: z.int().min(1).max(attemptsMax).nullable().meta({ description: "Null for unlimited." }),
    gradeMethod: GradeMethod,
    password: lineField(passwordLengthMax, "What students enter to start. Null for none.").nullable(),
    requiresExamBrowser: z.boolean().meta({ description: "Whether students must use Safe Exam Browser." }),
    requiresSchoolNetwork: z
      .boolean()
      .meta({ description: "Whether students must be on one of the school's networks." }),
    shuffleOptions: z.boolean().meta({ description: "Whether each attempt has its own order of options." }),
    feedback: FeedbackMode,
    triesMax: z.int().min(2).max(10).meta({ description: "With `interactive`: the tries per question." }),
    tryPenaltyPercent: z
      .int()
      .min(0)
      .max(100)
      .meta({ description: "With `interactive`: the percentage that each wrong try costs." }),
    asksCertainty: z.boolean().meta({ description: "Whether points depend on how sure students are." }),
    /** When students see their grade. */
    reviewGrade: ReviewTime,
    /** When they see the questions, with their answers and points. In a graded quiz, that is after closing by default. */
    reviewAnswers: ReviewTime,
    /** When they see the correct answers. */
    reviewSolutions: ReviewTime,
    regradeRequestDays: z.int().min(0).max(regradeRequestDaysMax).meta({
      description:
        "How long students can request a regrade once they see their graded answers. 0 if they can't.",
    }),
  })
  .meta({ id: "QuizSettings" });
export type QuizSettings = z.output<typeof QuizSettings>;

/** Correct answers stay hidden until no one can use them, and so do the points of each answer, which give away a two-way choice. */
export const defaultSettings: Omit<QuizSettings, "title"> = {
  instructions: "",
  isGraded: true,
  isExam: false,
  opensAt: null,
  closesAt: null,
  timeLimitMinutes: null,
  attemptsMax: 1,
  gradeMethod: "highest",
  password: null,
  requiresExamBrowser: false,
  requiresSchoolNetwork: false,
  shuffleOptions: true,
  feedback: "deferred",
  triesMax: 3,
  tryPenaltyPercent: 33,
  asksCertainty: false,
  reviewGrade: "after_submit",
  reviewAnswers: "after_close",
  reviewSolutions: "after_close",
  regradeRequestDays: regradeRequestDaysUsual,
};
