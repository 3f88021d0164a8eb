/** What only a lesson works with, besides the `Tools` of both paths. */
import type { CheckedWork, CoachedPart, WorkToCheck } from "#contributions/coaching.ts";
import type { GradedWork, OwnRecords, Tools } from "../pipeline/tools.ts";

type Steps = Omit<WorkToCheck, "blobs">;

/** The practice problem that is open next to the chat. */
export interface Coach {
  readonly parts: readonly CoachedPart[];
  /** Missing if the model hasn't passed the trial for it. */
  check?(part: CoachedPart, work: Steps): Promise<CheckedWork>;
}

/** The extra tools of a lesson. The personal ones are missing when other people can read the answer too. */
export interface LessonTools extends Tools {
  /** `my_work` can take the title of one piece of work. */
  readonly ownRecords?: { readonly [Name in keyof OwnRecords]: (title?: string) => Promise<string> };
  /** Whether the student has yet to decide if a model may read their records. Only set for a student who hasn't agreed. */
  readonly mayAskConsent?: boolean;
  /** Throws `ModelFailure` if records were read, and the student has withdrawn their consent since. */
  readonly requireConsent?: () => Promise<void>;
  readonly coach?: Coach | undefined;
  /** Compares steps with the instructor's solution of graded work. Null unless its mode allows that now. */
  readonly checkSteps?: (graded: GradedWork, work: Steps) => Promise<CheckedWork | null>;
  /** How many tokens of the course the budgets allow in a call. */
  readonly affordableTokens?: number;
}
