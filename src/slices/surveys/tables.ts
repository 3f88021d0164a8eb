/** The tables of the surveys slice. Those with responses have no time and no generated id, which would contain one. */
import { operationFor } from "#kernel/declare/operation.ts";
import type { TableFacts } from "#kernel/declare/slice.ts";
import type { Versioned } from "#slices/courses/api.ts";

/** A survey. Answering never changes this row. */
export interface SurveyRow extends Versioned {
  id: string;
  course_id: string;
  title: string;
  description: string;
  /** JSON: a list of `SurveyQuestion`. */
  questions: string;
  /** Never changes. */
  anonymous: 0 | 1;
  /** For taking part. */
  points_hundredths: number;
  published: 0 | 1;
  /** When staff ended it, whatever anyone's dates say. */
  ended_at: number | null;
  opens_at: number | null;
  closes_at: number | null;
}

export interface SurveysTables {
  surveys: SurveyRow;
  /** Who has taken part. `answers` is JSON, with the values for each question. It's null in an anonymous survey. */
  survey_participants: { survey_id: string; student_id: string; answers: string | null };
  /** The responses to an anonymous survey, in random order. Positions count from 0, without gaps. */
  survey_ballots: { survey_id: string; position: number; answers: string };
}

/** All tables, with the columns that contain personal data. */
export const surveysTables: Readonly<Record<keyof SurveysTables, TableFacts>> = {
  surveys: { personal: ["updated_by"] },
  survey_participants: { personal: ["student_id", "answers"], distributedBy: "survey_id" },
  survey_ballots: { personal: [], distributedBy: "survey_id" },
};

/** Declares an operation with these tables. */
export const operation = operationFor<SurveysTables>();
