/** The tables of the surveys slice. Those with responses have no time and no generated id, which would contain one. */

import { z } from "zod";
import { flag, integer, json, text } from "#kernel/declare/column.ts";
import { operationFor } from "#kernel/declare/operation.ts";
import { declareTables, type RowsOf, table } from "#kernel/declare/table.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import { SurveyQuestion } from "./schema.ts";

export const surveysTables = declareTables({
  /** What a survey has beyond its activity.  Answering never changes this row. */
  surveys: table({
    columns: {
      id: text,
      course_id: text,
      description: text,
      questions: json(z.array(SurveyQuestion)),
      /** Never changes. */
      anonymous: flag,
    },
    key: ["id"],
    indexes: { surveys_by_course: ["course_id"] },
    personal: [],
  }),

  /** Who has taken part. `answers` has the values for each question. It's null in an anonymous survey. */
  survey_participants: table({
    columns: { survey_id: text, student_id: text, answers: json(z.array(z.array(z.string()))).orNull },
    key: ["survey_id", "student_id"],
    parent: { table: "surveys", column: "survey_id" },
    indexes: { survey_participants_by_student: ["student_id"] },
    distributedBy: "survey_id",
    personal: ["student_id", "answers"],
    person: { theirs: ["student_id"], shown: "Surveys answered", inView: true },
  }),

  /** The responses to an anonymous survey, in random order. Positions count from 0, without gaps. */
  survey_ballots: table({
    columns: { survey_id: text, position: integer, answers: json(z.array(z.array(z.string()))) },
    key: ["survey_id", "position"],
    parent: { table: "surveys", column: "survey_id" },
    distributedBy: "survey_id",
    personal: [],
  }),
});

export type SurveysTables = RowsOf<typeof surveysTables>;
export type SurveyRow = SurveysTables["surveys"] & ActivityRow;

/** Declares an operation with these tables. */
export const operation = operationFor<SurveysTables>();
