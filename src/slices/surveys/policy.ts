/** Who may see, answer and run surveys. */
import { allow, type Decision, denyNotFound } from "#kernel/declare/policy.ts";
import { courseRow, type InCourse, only, onlyStaff, studies } from "#slices/courses/api.ts";
import { knowsOf } from "./surveys.ts";
import type { SurveysTables } from "./tables.ts";

/** The surveys of a course. */
export const surveyRows = courseRow<SurveysTables>()({
  table: "surveys",
  noun: "survey",
  idField: "surveyId",
});

const surveyPolicy = (claim: string, decide: (found: InCourse) => Decision) =>
  surveyRows.policy(claim, (found) =>
    knowsOf(found.access, found.row) ? decide(found) : denyNotFound("survey"),
  );

/** Staff, and once it's published, the students it's for. */
export const seesSurvey = surveyPolicy("can see the survey", () => allow);

/** Only those students. */
export const answersSurvey = surveyPolicy(
  "is a student that the survey is for",
  only(studies, "Only students can answer a survey."),
);

/** Instructors and teaching assistants. */
export const runsSurvey = surveyPolicy("teaches the survey's course", onlyStaff);
