/** Who may see, answer and run surveys. */

import { allow, type Decision, denyNotFound } from "#kernel/declare/policy.ts";
import { activityRows } from "#slices/activities/api.ts";
import { type InCourse, only, onlyStaff, studies, teaches } from "#slices/courses/api.ts";
import type { SurveysTables } from "./tables.ts";

/** The surveys of a course. */
export const surveyRows = activityRows<SurveysTables>()({
  table: "surveys",
  noun: "survey",
  idField: "surveyId",
});

const surveyPolicy = (claim: string, decide: (found: InCourse) => Decision) =>
  surveyRows.policy(claim, (found) =>
    teaches(found.access) || (studies(found.access) && found.row.published)
      ? decide(found)
      : denyNotFound("survey"),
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
