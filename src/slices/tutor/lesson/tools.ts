/** What only a lesson works with, besides the `Tools` of both paths. */
import type { CheckedWork, CoachedPart, WorkToCheck } from "#contributions/coaching.ts";
import type { OwnRecords, Tools } from "../pipeline/tools.ts";

/** The practice problem that is open next to the chat. */
export interface Coach {
  readonly parts: readonly CoachedPart[];
  /** Missing if the model hasn't passed the trial for it. */
  check?(part: CoachedPart, work: Omit<WorkToCheck, "blobs">): Promise<CheckedWork>;
}

/** The extra tools of a lesson. They're all missing when other people can read the answer too. */
export interface LessonTools extends Tools {
  /** `my_work` can take the title of one piece of work. */
  readonly ownRecords?: { readonly [Name in keyof OwnRecords]: (title?: string) => Promise<string> };
  /** Whether the student has yet to decide if a model may read their records. Only set for a student who hasn't agreed. */
  readonly mayAskConsent?: boolean;
  /** Throws `ModelFailure` if records were read, and the student has withdrawn their consent since. */
  readonly requireConsent?: () => Promise<void>;
  readonly coach?: Coach | undefined;
}
