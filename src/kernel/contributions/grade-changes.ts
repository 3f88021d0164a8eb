/**
 * No released grade changes unseen. A command says where it can change grades. Those are calculated before and after its
 * handler, in the same transaction, and the difference is reported, asked about and announced.
 */

import { z } from "zod";
import type { Database } from "#engines/store/port.ts";
import type { GuardedQuestion } from "../access/guards.ts";
import { anonymous } from "../declare/actor.ts";
import type { Step } from "../declare/step.ts";
import type { NewEvent } from "../events/event-log.ts";
import { contributionPoint } from "./point.ts";

/** The points that a job is about to give in one activity, before any late deduction. Points are whole hundredths. */
export interface GradeForecast {
  readonly activityId: string;
  /** By student. It only has those whose points change, and the job notifies them. */
  readonly points: ReadonlyMap<string, ForecastPoints>;
}

/** What a student's work will have. */
export interface ForecastPoints {
  /** Null if it will wait for a grader. With several attempts, it's the latest graded one's. */
  readonly hundredths: number | null;
  readonly attempts?: readonly { readonly attempt: number; readonly hundredths: number }[];
}

/** The grades in one activity that a job is about to release or hide. */
interface ReleaseForecast {
  readonly activityId: string;
  readonly studentIds: ReadonlySet<string>;
  readonly isReleased: boolean;
}

/** The cells of the gradebook that a job is about to set. */
interface CellsForecast {
  readonly cells: readonly {
    readonly column_id: string;
    readonly student_id: string;
    readonly hundredths: number | null;
    readonly excused: boolean;
  }[];
}

/** What a command leaves to a job. The job tells the students, as it gets to them. */
export type JobForecast =
  GradeForecast | { readonly forecasts: readonly GradeForecast[] } | ReleaseForecast | CellsForecast;

/** What jobs are about to do in one activity. */
export const forecastFor = (forecast: JobForecast | undefined, activityId: string) =>
  forecast && "forecasts" in forecast
    ? forecast.forecasts.find((each) => each.activityId === activityId)
    : forecast;

/** The grades that a command can change. Work that shares late days with them is always compared too. */
export interface GradeScope {
  readonly courseId: string;
  /** Only these activities, with what belongs to them. */
  readonly activityIds?: readonly string[] | undefined;
  /** Only the work that groups of this set submit. */
  readonly groupSetId?: string;
  /** Limits the scope to make-up work. Whether students can see a make-up decides whether the original activity uses late days. */
  readonly onlyMakeUps?: true;
  readonly studentIds?: readonly string[] | undefined;
  /** Also compares totals, which takes every column of the gradebook. For rules that change no single grade. */
  readonly withTotals?: boolean;
  /** Leaves out `activityIds` themselves, because the command's own events tell of those. */
  readonly onlyOtherWork?: true;
  /** Whether the input gives this very grade. The caller knows about it then, so it's no reason to ask. */
  isGiven?(activityId: string, studentId: string): boolean;
  /** For a command that leaves the grades to a job. It's called after the handler, and the comparison uses its result. */
  forecast?(): JobForecast | Promise<JobForecast>;
}

/** Runs after the policy and before the handler. Returns null if this call can't change a grade. */
export type GradeScopeOf<Input, Found, Facts = unknown> = (
  question: Omit<GuardedQuestion, "input"> & {
    readonly input: Input;
    readonly found: Found;
    /** What `prepare` returned. Declare the scope after it, or TypeScript can't infer this type. */
    readonly facts: Facts;
  },
) => GradeScope | null | Promise<GradeScope | null>;

/** The most grades, and the most totals, that are listed. */
export const changesListedMax = 100;

const student = { studentId: z.string(), studentName: z.string() };

const ChangedGrade = z
  .object({
    ...student,
    activityId: z.string(),
    title: z.string(),
    pointsBefore: z.number(),
    pointsMaxBefore: z.number(),
    pointsAfter: z.number().nullable().meta({ description: "Null if the student no longer sees a grade." }),
    pointsMaxAfter: z.number(),
  })
  .meta({ id: "ChangedGrade" });

const ChangedTotal = z
  .object({
    ...student,
    percentBefore: z.number().nullable(),
    letterBefore: z.string().nullable(),
    percentAfter: z.number().nullable(),
    letterAfter: z.string().nullable(),
  })
  .meta({ id: "ChangedTotal" });

const listed = { description: `The first ${changesListedMax} by name, if you may read the gradebook.` };

/** What a command does to the grades that students see. */
export const GradeChanges = z
  .object({
    gradeCount: z.int(),
    grades: z.array(ChangedGrade).meta(listed),
    totalCount: z
      .int()
      .meta({ description: "Totals are compared if students see them and their rules change." }),
    totals: z.array(ChangedTotal).meta(listed),
    anonymousWork: z
      .array(z.object({ activityId: z.string(), title: z.string() }).meta({ id: "AnonymousWork" }))
      .meta({ description: "Work with hidden names whose released grades may change. They aren't counted." }),
    digest: z
      .string()
      .meta({ description: "Send it as `seenGradeChanges` to accept exactly these changes." }),
  })
  .meta({ id: "GradeChanges" });
export type GradeChanges = z.output<typeof GradeChanges>;

/** What the registry adds to the input of a command that declares `changesGrades`. */
export const gradeChangesInput = {
  seenGradeChanges: z.string().max(64).optional().meta({
    description:
      "Send `none` to be refused if released grades would change, and then the refusal's digest to accept that. Without it, the command goes ahead.",
  }),
};

/** What the registry adds to the output of such a command. */
export const gradeChangesOutput = {
  gradeChanges: GradeChanges.optional().meta({
    description: "Only in the response to a command that has changed grades that students see.",
  }),
};

/** A command that is being watched. */
export interface WatchedCommand extends GuardedQuestion, Pick<Step<never>, "emit" | "enqueue" | "newId"> {
  /** What its handler has emitted. */
  readonly events: readonly NewEvent[];
  /** False if the caller isn't told of the changes. */
  readonly isReported: boolean;
}

/** The difference that a command has made. */
export interface GradeComparison {
  readonly changes: GradeChanges;
  /** Whether there is more than the grades that the input gave. */
  readonly hasSideEffects: boolean;
}

/**
 * A watcher runs before the handler and returns a function. That runs after the handler, announces the grade changes, and returns
 * the ones to report.
 */
export const gradeWatchers =
  contributionPoint<
    (command: WatchedCommand, scope: GradeScope) => Promise<() => Promise<GradeComparison | null>>
  >();

/** What `announcesGrades` does for a command, for one step of a job. Call it before the step's changes, and what it returns after them. */
export async function watchGradesInStep(
  {
    tx: database,
    ...step
  }: Pick<Step<never>, "now" | "emit" | "enqueue" | "newId"> & { readonly tx: Database },
  slices: WatchedCommand["slices"],
  scope: GradeScope | null,
): Promise<() => Promise<unknown>> {
  const [watch] = gradeWatchers.of(slices);
  if (watch === undefined || scope === null) return async () => null;
  return watch(
    { ...step, database, slices, actor: anonymous, input: {}, events: [], isReported: false },
    scope,
  );
}
