/**
 * What a kind of work declares to get deductions and the grading report. A paper is what one grade is for: a submission,
 * or an answer to one question.
 */
import type { Looking } from "#contributions/subject.ts";
import type { Database } from "#engines/store/port.ts";
import type { GradeForecast } from "#kernel/contributions/grade-changes.ts";
import { type Contributors, contributionPoint } from "#kernel/contributions/point.ts";
import { Refusal } from "#kernel/declare/errors.ts";
import type { Slice } from "#kernel/declare/slice.ts";
import type { Step } from "#kernel/declare/step.ts";
import type { ActivityRow } from "#slices/activities/api.ts";
import type { Deducted, DeductedPoints, DeductionChange } from "./deducted.ts";

/** What is graded with one list of deductions: an activity, or one of its questions. */
export interface GradedPart {
  readonly activity: ActivityRow;
  /** Empty if the activity is graded as a whole. */
  readonly partId: string;
}

/** A paper with a grade from a person, before any late deduction. */
export interface GradedPaper extends DeductedPoints {
  readonly id: string;
  /** A name or a pseudonym. */
  readonly label: string;
  readonly hundredthsMax: number;
  readonly isReleased: boolean;
  /** What each of its graders gave. */
  readonly givenBy: readonly { readonly graderId: string; readonly hundredths: number }[];
}

/** Reads on a new snapshot, so that other calls can run between two reads. */
export type ReadSnapshot = <Result>(work: (database: Database) => Promise<Result>) => Promise<Result>;

export interface GradedPapers {
  readonly kind: string;
  /** The most that a paper can get. Null if the activity has no such part. */
  hundredthsMax(database: Database, part: GradedPart): Promise<number | null>;
  /** The papers with a final grade. Of several attempts, it's the one that counts, unless only another has `deductionId`. */
  graded(looking: Looking, part: GradedPart, deductionId?: string): Promise<GradedPaper[]>;
  /** Every grade with deductions, also those that aren't final. A paper can have several. */
  deducted(
    database: Database,
    part: GradedPart,
  ): Promise<{ readonly id: string; readonly deductions: Deducted | null }[]>;
  /** The points that students will have once every paper is updated. It runs before the command's transaction. */
  forecast(read: ReadSnapshot, part: GradedPart, change: DeductionChange): Promise<GradeForecast>;
  /** Updates one paper with `afterChange`, and adds that to its history. Safe to repeat. */
  update(
    step: Omit<Step<never>, "tx"> & { readonly tx: Database; readonly slices: readonly Slice[] },
    paperId: string,
    change: DeductionChange & { readonly by: string },
  ): Promise<void>;
}

/** Declares that a kind of work is graded with deductions. */
export const gradedPapers = contributionPoint<GradedPapers>();

/** The papers of a part, with the most that one can get. Refuses what isn't graded by hand. */
export async function papersOf(
  database: Database,
  slices: Contributors,
  part: GradedPart,
): Promise<{ readonly papers: GradedPapers; readonly hundredthsMax: number }> {
  const papers = papersOfKind(slices, part.activity);
  const hundredthsMax = (await papers?.hundredthsMax(database, part)) ?? null;
  if (papers === undefined || hundredthsMax === null)
    throw new Refusal("not_found", "There is no such assignment or question to grade.");
  return { papers, hundredthsMax };
}

/** What the activity's kind has declared, if anything. */
export function papersOfKind(slices: Contributors, { kind }: ActivityRow): GradedPapers | undefined {
  return gradedPapers.of(slices).find((each) => each.kind === kind);
}
