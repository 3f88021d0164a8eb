/** What the grader is given and what it proposes. Nothing here names a student, and ids never reach a model. */
import { z } from "zod";
import type { CriterionReason } from "../schema.ts";

export interface Level {
  readonly levelId: string;
  readonly title: string;
  readonly description: string;
  readonly points: number;
}

export interface Criterion {
  readonly criterionId: string;
  readonly title: string;
  readonly description: string;
  readonly levels: readonly Level[];
}

export interface Deduction {
  readonly deductionId: string;
  readonly title: string;
  readonly points: number;
}

export interface GradingTask {
  readonly question: string;
  /** The model answer, or empty. */
  readonly reference: string;
  /** The instructor's notes for a chat model. */
  readonly notes: string;
  /** Empty without a rubric. */
  readonly criteria: readonly Criterion[];
  readonly pointsMax: number;
  /** Only for handwritten answers, and never empty: the list from which deductions are proposed. */
  readonly deductions?: readonly Deduction[];
}

export interface Answer {
  readonly id: string;
  readonly text: string;
  /** Text in its files that a reader doesn't see. */
  readonly hiddenText?: string;
  /** The files and pages that are missing from `text`. */
  readonly unreadable?: readonly string[];
}

export const GradeDetails = z
  .object({
    startPoints: z.number().meta({ description: "The points before the deductions." }),
    deductionIds: z.array(z.string()),
  })
  .meta({ id: "GradeDetails", description: "Only for a grade with deductions or points between levels." });

export const Grade = z.object({
  points: z.number(),
  /** Empty without a rubric. */
  levels: z.array(z.object({ criterionId: z.string(), levelId: z.string() })),
  details: GradeDetails.optional(),
});
export type Grade = z.output<typeof Grade>;

/** By the id of the answer. */
export type Grades = ReadonlyMap<string, Grade>;

/** The reasons why a person has to read an answer. */
export const concerns = [
  "empty",
  "unreadable",
  "too_long",
  "hidden_text",
  "instructions",
  "no_evidence",
  "runs_disagree",
  "low_confidence",
  "unusable_reply",
  "unchecked",
  "not_read",
  "partial",
  "drawing",
  "other_mistake",
] as const;
export const Concern = z.enum(concerns);
export type Concern = z.output<typeof Concern>;

export interface Proposal {
  /** Null if nothing is proposed. `concerns` says why. */
  readonly grade: Grade | null;
  /** From a chat model. Without a rubric there is one, called `overall`. Each deduction has one too, with its id and no level. */
  readonly criteria: CriterionReason[];
  /** The points of each run of a chat model. */
  readonly runs: number[];
  /** Without a chat model: the most similar graded answers. */
  readonly neighbors: { readonly id: string; readonly similarity: number; readonly points: number }[];
  readonly concerns: Concern[];
  /** The hidden text and the instructions that were found. */
  readonly suspected: string[];
}

/** Without a chat model, nothing is proposed before people have graded this many answers. */
export const gradesNeeded = 8;
/** Each answer is compared with each other one, so time and memory grow with the square. */
export const answersMax = 2_000;
/** About 8,000 words. A longer answer goes to a person, because a grade for its beginning would be unfair. */
export const answerCharactersMax = 48_000;

/** A proposal without a grade. */
export function withheld(found: Pick<Proposal, "concerns" | "suspected">, ...more: Concern[]): Proposal {
  return {
    grade: null,
    criteria: [],
    runs: [],
    neighbors: [],
    concerns: [...found.concerns, ...more],
    suspected: found.suspected,
  };
}

/** A share of full points, in the steps that people use: whole points, or halves and quarters if there are few. */
export function pointsFor(share: number, pointsMax: number): number {
  if (share <= 0 || pointsMax <= 0) return 0;
  const step = pointsMax > 10 ? 1 : Math.min(0.5, pointsMax / 4);
  return share >= 1 ? pointsMax : Math.min(pointsMax, Math.round((share * pointsMax) / step) * step);
}

/** The level that a grade gives for a criterion. A grade from before a change of the rubric may have none. */
export function levelIn(grade: Grade, { criterionId, levels }: Criterion): Level | undefined {
  const chosen = grade.levels.find((each) => each.criterionId === criterionId);
  return levels.find(({ levelId }) => levelId === chosen?.levelId);
}

/** The grade that these levels add up to. */
export function gradeOf(chosen: readonly { readonly criterionId: string; readonly level: Level }[]): Grade {
  return {
    points: Math.round(100 * chosen.reduce((sum, { level }) => sum + level.points, 0)) / 100,
    levels: chosen.map(({ criterionId, level }) => ({ criterionId, levelId: level.levelId })),
  };
}
